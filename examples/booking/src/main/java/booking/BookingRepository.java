package booking;

import jakarta.persistence.LockModeType;
import java.util.Optional;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;

interface BookingRepository extends JpaRepository<Booking, Long> {
  Optional<Booking> findByRequestKey(String requestKey);

  @Lock(LockModeType.PESSIMISTIC_WRITE)
  Optional<Booking> findLockedById(long id);
}
