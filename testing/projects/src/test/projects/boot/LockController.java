package com.example;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** A lock over HTTP. Spring finds this controller only through component scanning. */
@RestController
class LockController {
  private final boolean flawed;
  private String holder = "";

  LockController(@Value("${lock.flawed}") boolean flawed) {
    this.flawed = flawed;
  }

  @PostMapping("/lock/{owner}")
  synchronized ResponseEntity<Void> acquire(@PathVariable("owner") String owner) {
    return answer(flawed || holder.isEmpty(), owner);
  }

  @DeleteMapping("/lock/{owner}")
  synchronized ResponseEntity<Void> release(@PathVariable("owner") String owner) {
    return answer(flawed || holder.equals(owner), "");
  }

  private ResponseEntity<Void> answer(boolean granted, String next) {
    if (granted) {
      holder = next;
    }
    return ResponseEntity.status(granted ? 204 : 409).build();
  }
}
