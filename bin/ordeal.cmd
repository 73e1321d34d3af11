@echo off
rem Runs Ordeal's command line, from a checkout or beside a released jar.
rem JAVA_HOME selects the JVM, and JAVA_OPTS passes options to it, such as -Xmx8g.
rem The exit code 127 cannot be mistaken for a verdict.
setlocal DisableDelayedExpansion

rem If this file is a symbolic link, dir prints its target in brackets.
set "script=%~f0"
:follow
set "target="
for /f "tokens=2 delims=[]" %%L in ('dir /a:l "%script%" 2^>nul ^| findstr /c:"<SYMLINK>"') do set "target=%%L"
for %%F in ("%script%") do set "here=%%~dpF"
if not defined target goto find
pushd "%here%"
for %%F in ("%target%") do set "script=%%~fF"
popd
goto follow

:find
set "jar=%here%ordeal.jar"
if exist "%jar%" goto java
set "jar="
set "several="
for %%F in ("%here%ordeal-results-*-cli.jar") do (
  if defined jar set "several=yes"
  set "jar=%%~fF"
)
if defined several goto several
if defined jar goto java
for %%F in ("%here%..") do set "root=%%~fF"
if not exist "%root%\results\pom.xml" goto nojar
set "jar=%root%\results\target\ordeal.jar"
if not exist "%jar%" goto notbuilt

:java
if not defined JAVA_HOME goto path
set "java=%JAVA_HOME:"=%\bin\java.exe"
if not exist "%java%" goto badhome
goto run
:path
set "java=java.exe"
where /q java.exe || goto nojava

:run
rem The script for Unix explains these options of the JIT compilers.
set "options=-XX:Tier3BackEdgeThreshold=4000"
set "options=%options% -XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions"
set "options=%options% -XX:-C1ProfileBranches -XX:-C1ProfileCalls -XX:-C1ProfileCheckcasts"
set "options=%options% -XX:Tier4InvocationThreshold=300000 -XX:Tier4MinInvocationThreshold=30000"
set "options=%options% -XX:Tier4CompileThreshold=1000000 -XX:Tier4BackEdgeThreshold=1000000"
set "options=%options% -XX:Tier3InvokeNotifyFreqLog=14 -XX:Tier3BackedgeNotifyFreqLog=16"
"%java%" %options% %JAVA_OPTS% -Dordeal.launched=true -jar "%jar%" %*
rem A JVM that cannot start exits with 1, so under a launcher Ordeal reports a violation with 65.
if %ERRORLEVEL% equ 1 goto nostart
if %ERRORLEVEL% equ 65 exit /b 1
exit /b %ERRORLEVEL%

:nostart
>&2 echo ordeal: Java did not start. It must be Java 25 or later, and accept the options in JAVA_OPTS.
exit /b 127

:several
>&2 echo ordeal: "%here%" has several ordeal-results-*-cli.jar files. Keep only one.
exit /b 127
:nojar
>&2 echo ordeal: "%here%" has no ordeal.jar or ordeal-results-*-cli.jar. Put the jar beside this script.
exit /b 127
:notbuilt
>&2 echo ordeal: "%jar%" is not built. Run this in "%root%": mvn -q package -DskipTests -pl results -am
exit /b 127
:badhome
>&2 echo ordeal: JAVA_HOME is "%JAVA_HOME:"=%", which has no bin\java.exe. Set it to Java 25 or later.
exit /b 127
:nojava
>&2 echo ordeal: java is not on the PATH. Install Java 25 or later, or set JAVA_HOME.
exit /b 127
