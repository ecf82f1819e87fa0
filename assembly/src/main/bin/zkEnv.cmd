@echo off
rem Called by the other .cmd scripts. As with zkEnv.sh: ZOOCFGDIR, ZOOCFG, ZOO_LOG_DIR, JAVA_HOME, ZK_SERVER_HEAP, SERVER_JVMFLAGS, JVMFLAGS.
set "ZOOKEEPER_PREFIX=%~dp0.."
if not defined ZOOCFGDIR set "ZOOCFGDIR=%ZOOKEEPER_PREFIX%\conf"
if not defined ZOOCFG if not exist "%ZOOCFGDIR%\zoo.cfg" if exist "%ZOOCFGDIR%\zoo_sample.cfg" set "ZOOCFG=%ZOOCFGDIR%\zoo_sample.cfg"
if not defined ZOOCFG set "ZOOCFG=%ZOOCFGDIR%\zoo.cfg"
if not exist "%ZOOCFG%" if exist "%ZOOCFGDIR%\%ZOOCFG%" set "ZOOCFG=%ZOOCFGDIR%\%ZOOCFG%"
if not defined ZOO_LOG_DIR set "ZOO_LOG_DIR=%ZOOKEEPER_PREFIX%\logs"
set "ZOOHEAP=-XX:ErgoHeapSizeLimit=1000m -XX:MaxRAMPercentage=50 -XX:MinRAMPercentage=40"
if defined ZK_SERVER_HEAP set "ZOOHEAP=-Xmx%ZK_SERVER_HEAP%m"
if not defined ZK_SERVER_HEAP set "ZK_SERVER_HEAP=1000"
if "%ZK_SERVER_HEAP%"=="omit" (set "ZOOHEAP=" & set "ZK_SERVER_HEAP=0")
set "JAVA=java"
if defined JAVA_HOME set "JAVA=%JAVA_HOME:"=%\bin\java"
set "ZOOJAVAVERSION=0"
for /f "tokens=2 delims=.+- " %%v in ('call "%JAVA%" --full-version 2^>nul') do set "ZOOJAVAVERSION=%%v"
if %ZOOJAVAVERSION% LSS 25 echo Error: Zookit needs Java 25 or later, but "%JAVA%" is older or missing. Install Java 25, and set JAVA_HOME to its directory. 1>&2
if %ZOOJAVAVERSION% LSS 25 exit /b 1
rem The workaround for JDK-8385993, if this Java has its option; zkEnv.sh explains it.
set "ZOOWORKAROUND=-XX:+UnlockDiagnosticVMOptions -XX:-ReduceAllocationMerges"
setlocal
for %%v in (JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS) do set "%%v="
"%JAVA%" %ZOOWORKAROUND% -Xinternalversion >nul 2>&1
endlocal & if errorlevel 1 set "ZOOWORKAROUND="
set "ZOOLIBDIR=%ZOOKEEPER_PREFIX%\lib"
rem The launchers come first, because a foreign jar may have classes of the same names.
for %%j in ("%ZOOLIBDIR%\zookit-launchers-*.jar") do set "ZOOLAUNCHERS=%%~j"
set "ZOOPLUGINDIR=%ZOOKEEPER_PREFIX%\plugins"
set "ZOOLOGBACK=%ZOOCFGDIR%\logback.xml"
if not exist "%ZOOLOGBACK%" set "ZOOLOGBACK=%ZOOKEEPER_PREFIX%\conf\logback.xml"
exit /b 0
