# SPDX-License-Identifier: GPL-3.0-or-later
# Every tests/<folder>/tst_<name>.cpp is one Qt Test program and one ctest test of the name tst_<name>.

set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${CMAKE_CURRENT_BINARY_DIR}")

# The code of the tests runs once and is compiled for every change: no optimisation, and what nearly every test includes is compiled once for all.
if(CMAKE_CXX_COMPILER_ID MATCHES "GNU|Clang" AND (CMAKE_BUILD_TYPE STREQUAL "Release" OR ZAB_UNITY))
    add_compile_options($<IF:$<BOOL:${WIN32}>,-Og,-O0>)  # at -O0, the names of all templates overflow a Windows object file
endif()
if(ZAB_UNITY AND CMAKE_HOST_UNIX)
    include(bundles.cmake)
endif()
zab_header(test_header HEADERS "${PROJECT_SOURCE_DIR}/app/build/engine_header.h" <QtTest>
    LINK Qt6::Test $<TARGET_NAME_IF_EXISTS:Qt6::Widgets> $<TARGET_NAME_IF_EXISTS:Qt6::Network>)

if(TARGET Qt6::lupdate)
    set(lupdate "$<TARGET_FILE:Qt6::lupdate>")
endif()

# A test whose name ends in _posix, _linux or _windows is for that system alone. A cross-build runs its tests under Wine, which
# cannot start the build's own tools; the tests that do so check the sources, and not a system.
if(WIN32)
    set(otherSystems "_posix\\.cpp$")
else()
    set(otherSystems "_windows\\.cpp$")
endif()
if(WIN32 AND CMAKE_CROSSCOMPILING)
    set(emulator "${CMAKE_CURRENT_SOURCE_DIR}/under_wine.sh")
    string(APPEND otherSystems "|/tst_(install|translations|tidy)\\.cpp$")
endif()

# The time after which a test counts as hung, also for Qt Test's own watchdog.
# The sanitizers make the searches about ten times slower.
if(ZAB_SANITIZE)
    set(hangSeconds 9000)
    add_compile_definitions(ZAB_SANITIZED)
else()
    set(hangSeconds 3600)  # With ZAB_ALL=1, a test that shares its core can take over half an hour.
endif()

# What a program of tests needs; the arguments of zab_tests say which.
function(zab_equip program)
    target_link_libraries(${program} PRIVATE ${arg_LINK} Qt6::Test)
    if(arg_SHARED AND NOT ZAB_PURE_ENGINE)
        target_link_libraries(${program} PRIVATE Qt6::Widgets)  # for the functions that QtTest has for them, used or not
    endif()
    if(arg_SHARED)
        zab_use_header(${program} test_header)
    endif()
    zab_moc(${program} ${program} ${ARGN})
    # Where the data of the tests and the programs under test stand.
    target_compile_definitions(${program} PRIVATE ZAB_SOURCE_DIR="${PROJECT_SOURCE_DIR}" ZAB_BINARY_DIR="${PROJECT_BINARY_DIR}"
        ZAB_CMAKE="${CMAKE_COMMAND}" ZAB_LUPDATE="${lupdate}")
    if(arg_RUNS)
        add_dependencies(${program} ${arg_RUNS})
    endif()
endfunction()

# `./lab test quick` leaves out these tests of the engine, which search through many runs or wait for real time.
set(searches tst_explore tst_shrink tst_symmetry tst_scenarios tst_rules tst_chaos tst_simulation tst_persistent_map
    tst_museum tst_real_ensemble_posix tst_real_zkcli_posix tst_healthy_logs tst_recording tst_varied tst_fuzz
    tst_random_quiz_1 tst_random_quiz_2 tst_random_quiz_3)

# zab_tests(GLOB pattern... [EXCEPT regex] LINK lib... [RUNS program...] [SHARED name]). SHARED: they share a bundle of that name.
function(zab_tests)
    cmake_parse_arguments(arg "" "EXCEPT;SHARED" "GLOB;LINK;RUNS" ${ARGN})
    list(TRANSFORM arg_GLOB PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/")
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${arg_GLOB})
    list(FILTER sources EXCLUDE REGEX "${otherSystems}")
    if(arg_EXCEPT)
        list(FILTER sources EXCLUDE REGEX "${arg_EXCEPT}")
    endif()
    if(sources AND arg_SHARED AND COMMAND zab_bundle)
        zab_bundle(${arg_SHARED} ${sources})
        zab_equip(${arg_SHARED} ${sources})
    endif()
    foreach(source IN LISTS sources)
        get_filename_component(name "${source}" NAME_WE)
        if(NOT TARGET ${name})
            add_executable(${name} "${source}")
            zab_equip(${name} "${source}")
        endif()
        add_test(NAME ${name} COMMAND ${emulator} "${CMAKE_CURRENT_BINARY_DIR}/${name}${CMAKE_EXECUTABLE_SUFFIX}")
        if(source MATCHES "/tests/(engine|ui/views|tidy)/" AND NOT name IN_LIST searches)
            set_tests_properties(${name} PROPERTIES LABELS quick)
        endif()
        # No screen, no session bus, no settings of the person who runs them, one language to start from.
        set_tests_properties(${name} PROPERTIES TIMEOUT ${hangSeconds} ENVIRONMENT
            "QT_QPA_PLATFORM=offscreen;DBUS_SESSION_BUS_ADDRESS=disabled:;QTEST_FUNCTION_TIMEOUT=${hangSeconds}000;LC_ALL=C.UTF-8;XDG_CONFIG_HOME=${CMAKE_CURRENT_BINARY_DIR}/home;XDG_DATA_HOME=${CMAKE_CURRENT_BINARY_DIR}/home;XDG_CACHE_HOME=${CMAKE_CURRENT_BINARY_DIR}/home")
    endforeach()
endfunction()

set(scriptTests engine/script/tst_*.cpp engine/bug_search/tst_*.cpp engine/teaching/tst_*.cpp engine/runs/tst_*.cpp)
set(protocolTests engine/core/tst_*.cpp engine/zookeeper/tst_*.cpp engine/simulator/tst_*.cpp)
if(ZAB_PURE_ENGINE)
    set(engine zab_engine)
    if(CMAKE_SYSTEM_NAME STREQUAL "Linux" AND CMAKE_CXX_FLAGS MATCHES "-stdlib=libc[+][+]")
        # Qt for Linux is built with libstdc++, so its library has these functions only for another std::string.
        file(CONFIGURE OUTPUT libcxx_strings.cpp CONTENT [[
#include <QString>
QByteArray QByteArray::fromStdString(const std::string& s) { return QByteArray(s.data(), qsizetype(s.size())); }
std::string QByteArray::toStdString() const { return std::string(constData(), std::size_t(size())); }
std::string QString::toStdString() const { return toUtf8().toStdString(); }
]])
        add_library(libcxx_strings STATIC "${CMAKE_CURRENT_BINARY_DIR}/libcxx_strings.cpp")
        target_link_libraries(libcxx_strings PRIVATE Qt6::Core)
        list(APPEND engine libcxx_strings)
    endif()
    zab_tests(GLOB ${scriptTests} EXCEPT "/runs/(branches|playback)/" LINK ${engine} SHARED script_tests)
    zab_tests(GLOB ${protocolTests} EXCEPT "/core/(files|platform)/" LINK ${engine} SHARED protocol_tests)
else()
    zab_tests(GLOB ui/widgets/tst_*.cpp EXCEPT "_linux\\.cpp$" LINK zab_ui RUNS zab zablab SHARED window_tests)
    if(TARGET zab_screens)
        find_package(Qt6 REQUIRED COMPONENTS DBus)
        zab_tests(GLOB ui/widgets/tst_*_linux.cpp LINK zab_ui Qt6::DBus)
    endif()
    zab_tests(GLOB ui/tst_*.cpp app/tst_*.cpp mutation/tst_*.cpp translations/tst_*.cpp EXCEPT "/tests/ui/widgets/"
        LINK zab_ui zab_export RUNS zab zablab SHARED view_tests)
    zab_tests(GLOB ${scriptTests} engine/runtime/tst_*.cpp LINK zab_host SHARED script_tests)
    zab_tests(GLOB ${protocolTests} EXCEPT "/platform/.*_windows\\.cpp$" LINK zab_host SHARED protocol_tests)
    # Windows' headers define ordinary words such as "near" as macros, so the tests that include them are compiled alone.
    zab_tests(GLOB engine/core/platform/tst_*_windows.cpp LINK zab_host)
    zab_tests(GLOB engine/real_ensemble/tst_*.cpp LINK zab_host SHARED real_ensemble_tests)
    zab_tests(GLOB tidy/tst_*.cpp LINK Qt6::Core)
endif()

# A reader takes whatever bytes there are. libFuzzer looks for those that it does not take (preset fuzz); the corpus that has
# come of it, with so many changes of each file, is played in every run of the tests.
add_executable(corpus fuzz/read_lab.cpp fuzz/read_wire.cpp fuzz/read_requests.cpp fuzz/corpus_main.cpp)
target_link_libraries(corpus PRIVATE zab_engine)
set_target_properties(corpus PROPERTIES UNITY_BUILD ${ZAB_UNITY})
function(zab_fuzz reader test corpus changes)
    add_custom_target(${test} DEPENDS corpus)
    add_test(NAME ${test} COMMAND ${emulator} $<TARGET_FILE:corpus> ${reader} "${CMAKE_CURRENT_SOURCE_DIR}/fuzz/${corpus}" ${changes})
    if(ZAB_SANITIZE MATCHES "fuzzer-no-link")
        string(TOLOWER ${reader} name)
        file(CONFIGURE OUTPUT fuzz_${name}.cpp @ONLY CONTENT [[
#include "tests/fuzz/readers.h"
extern "C" int LLVMFuzzerTestOneInput(const char* data, size_t size) { return zab::fuzz::read@reader@({data, size}), 0; }
]])
        add_executable(fuzz_${name} fuzz/read_${name}.cpp "${CMAKE_CURRENT_BINARY_DIR}/fuzz_${name}.cpp")
        target_link_libraries(fuzz_${name} PRIVATE zab_engine ${ARGN} -fsanitize=fuzzer)
    endif()
endfunction()
zab_fuzz(Lab tst_corpus corpus 300)
zab_fuzz(Wire tst_wire_corpus wire_corpus 100)  # what a client sends, and ZooKeeper's files
zab_fuzz(Requests tst_requests_corpus wire_corpus 10)  # with a real ensemble behind the decoder
if(NOT ZAB_PURE_ENGINE)
    set(logReader zab_host)
elseif(ZAB_SANITIZE MATCHES "fuzzer-no-link")  # without log_reader.cpp, which opens the files
    find_package(ZLIB REQUIRED)
    find_package(LibArchive REQUIRED)
    find_package(Qt6 REQUIRED COMPONENTS Core)
    file(GLOB_RECURSE logSources CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/engine/real_ensemble/logs/*.cpp"
        "${PROJECT_SOURCE_DIR}/engine/real_ensemble/problems/*.cpp")
    list(FILTER logSources EXCLUDE REGEX "/log_reader\\.cpp$")
    add_library(log_reader STATIC ${logSources})
    target_link_libraries(log_reader PUBLIC zab_engine LibArchive::LibArchive Qt6::Core ZLIB::ZLIB)
    set(logReader log_reader)
endif()
if(logReader)
    target_sources(corpus PRIVATE fuzz/read_logs.cpp)
    target_link_libraries(corpus PRIVATE ${logReader})
    target_compile_definitions(corpus PRIVATE ZAB_HAS_LOG_READER)
    zab_fuzz(Logs tst_log_corpus log_corpus 100 ${logReader})
endif()

# Every tests/<folder>/tst_<name>.py uses `zab` from outside. The system's Python has the system's kazoo.
find_program(ZAB_PYTHON python3 HINTS /usr/bin)
if(ZAB_PYTHON AND UNIX AND NOT ZAB_PURE_ENGINE)
    file(GLOB client_tests CONFIGURE_DEPENDS */tst_*.py)
    foreach(script IN LISTS client_tests)
        get_filename_component(name "${script}" NAME_WE)
        add_custom_target(${name} DEPENDS zab)
        add_test(NAME ${name} COMMAND "${ZAB_PYTHON}" -B "${script}")
        set_tests_properties(${name} PROPERTIES TIMEOUT ${hangSeconds} SKIP_RETURN_CODE 77 ENVIRONMENT "ZAB=$<TARGET_FILE:zab>;LC_ALL=C.UTF-8")
    endforeach()
    # `./lab docs` takes the manual's screenshots with it.
    add_executable(screenshot "${PROJECT_SOURCE_DIR}/docs/tools/screenshot.cpp" "${PROJECT_SOURCE_DIR}/docs/tools/camera.cpp")
    target_link_libraries(screenshot PRIVATE zab_ui zab_export Qt6::Test)
    zab_use_header(screenshot test_header)
    set_target_properties(screenshot PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
    add_dependencies(tst_docs zablab screenshot)
    add_dependencies(tst_screenshots zablab)
    add_dependencies(tst_exported_symbols zablab screenshot)
    # Each set of files that an earlier release stored is one test.
    file(GLOB storedSets CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}/compat" "${CMAKE_CURRENT_SOURCE_DIR}/compat/*/facts.py")
    foreach(facts IN LISTS storedSets)
        get_filename_component(release "${facts}" DIRECTORY)
        string(MAKE_C_IDENTIFIER tst_${release} name)
        add_custom_target(${name} DEPENDS zab zablab)
        add_test(NAME ${name} COMMAND "${ZAB_PYTHON}" -B "${CMAKE_CURRENT_SOURCE_DIR}/compat/run.py" $<TARGET_FILE:zab> ${release})
    endforeach()
    # Makes the system calls of a test's own zab process fail. It is loaded before a sanitizer's runtime.
    if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
        add_library(failing_disk MODULE clients/failing_disk.cpp)
        set_target_properties(failing_disk PROPERTIES CXX_VISIBILITY_PRESET default)
        target_compile_options(failing_disk PRIVATE -fno-sanitize=all)
        target_link_options(failing_disk PRIVATE -fno-sanitize=all)
        target_link_libraries(failing_disk PRIVATE ${CMAKE_DL_LIBS})
        add_dependencies(tst_data_dir_faults failing_disk)
    endif()
    # Its scripts were recorded against ZooKeeper in real time, and two of them leave only a second to spare.
    set_tests_properties(tst_transcripts PROPERTIES RUN_SERIAL ON)
endif()

# Under Wine, the same real clients talk to zab.exe. The other Python tests need Linux's own tools, or look into /proc.
if(ZAB_PYTHON AND emulator)
    file(GENERATE OUTPUT zab CONTENT "#!/bin/sh\nexec wine '$<TARGET_FILE:zab>' \"$@\"\n"
        FILE_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE)
    foreach(name IN ITEMS client_faults connections control_port data_dir data_dir_recovery four_letters gateway kazoo transcripts zoo_cfg_files)
        add_custom_target(tst_${name} DEPENDS zab)
        add_test(NAME tst_${name} COMMAND "${ZAB_PYTHON}" -B "${CMAKE_CURRENT_SOURCE_DIR}/clients/tst_${name}.py")
        set_tests_properties(tst_${name} PROPERTIES TIMEOUT ${hangSeconds} SKIP_RETURN_CODE 77
            ENVIRONMENT "ZAB=${CMAKE_CURRENT_BINARY_DIR}/zab;ZAB_UNDER_WINE=1")
    endforeach()
    set_tests_properties(tst_transcripts PROPERTIES RUN_SERIAL ON)
endif()

# The longest begin first, so that nobody waits for them alone at the end.
foreach(long IN ITEMS tst_path_words tst_zab_tutorials tst_watcher tst_fa970200 tst_zab_test tst_assignments tst_java_assignments
        tst_submissions tst_data_dir tst_c357f677 tst_99cb5843 tst_4d606d23 tst_16d64c38 tst_78a8a5af tst_4b636281 tst_hunt_flow
        tst_frame tst_zab tst_d437365c tst_format_3 tst_simulated_user tst_simulated_places tst_simulated_lectures)
    if(TARGET ${long})
        set_tests_properties(${long} PROPERTIES COST 100)
    endif()
endforeach()

# `./lab test` leaves out the tests with this label.
file(STRINGS slow_tests.txt slowTests REGEX "^tst_")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS slow_tests.txt)
foreach(slow IN LISTS slowTests)
    if(TEST ${slow})
        set_property(TEST ${slow} APPEND PROPERTY LABELS slow)
    endif()
endforeach()

# Both listen on the ports of the phones.
if(TEST tst_phones)
    set_tests_properties(tst_phones tst_question_flow PROPERTIES RESOURCE_LOCK phone_ports)
endif()

# For tst_builds: plays scripts to their digests.
add_executable(digests engine/script/digests_main.cpp)
target_link_libraries(digests PRIVATE zab_engine)
add_dependencies(tst_builds digests)

if(TARGET tst_simulated_user AND CMAKE_SYSTEM_NAME STREQUAL "Linux")
    include(simulated_user/program.cmake)
endif()
