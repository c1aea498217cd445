# SPDX-License-Identifier: GPL-3.0-or-later
cmake_minimum_required(VERSION 4.4)
project(ZabLab VERSION 1.4.0 DESCRIPTION "A ZooKeeper ensemble in slow motion" LANGUAGES CXX)

option(ZAB_WERROR "Warnings are errors" OFF)
option(ZAB_UNITY "Compile the sources in batches, which is several times quicker" OFF)
option(ZAB_FIRST_PASS "Optimize next to nothing, so that the first window opens sooner" OFF)
option(ZAB_PURE_ENGINE "Only the engine without Qt, and its tests (for the thread sanitizer)" OFF)
set(ZAB_QCUSTOMPLOT_SOURCE "" CACHE PATH "A folder with qcustomplot.h and qcustomplot.cpp, where no package has the library")
option(ZAB_LARGE_HEAP "Let each call of GCC take 3 GB instead of 1.5, which saves a seventh of its time" OFF)
set(ZAB_SANITIZE "" CACHE STRING "Sanitizers, as -fsanitize= takes them, e.g. address,undefined")

# --- compiler ---------------------------------------------------------------------------------------------------------

# A cross-build takes the compiler that its libraries need, which may be older.
set(oldestGNU 16)
set(oldestClang 22)
set(oldest "${oldest${CMAKE_CXX_COMPILER_ID}}")
if(NOT CMAKE_CROSSCOMPILING AND oldest AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS oldest)
    message(FATAL_ERROR "ZabLab needs GCC ${oldestGNU} or Clang ${oldestClang}, or later, but ${CMAKE_CXX_COMPILER} is "
        "version ${CMAKE_CXX_COMPILER_VERSION}. Set CXX to a newer compiler.")
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # There are no modules, and the scan would preprocess every source once more.
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
# An exported copy of one of Qt's inline templates would replace that of a library which was built with another Qt.
set(CMAKE_CXX_VISIBILITY_PRESET hidden)
set(CMAKE_VISIBILITY_INLINES_HIDDEN ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")

get_property(multiConfig GLOBAL PROPERTY GENERATOR_IS_MULTI_CONFIG)
if(NOT multiConfig AND NOT CMAKE_BUILD_TYPE)
    set(CMAKE_BUILD_TYPE Release CACHE STRING "Debug, Release, RelWithDebInfo" FORCE)
endif()

# Outside the HOT groups below, -O3 takes 7 % longer to compile and gains nothing.
if(CMAKE_CXX_COMPILER_ID MATCHES "GNU|Clang" AND CMAKE_CXX_FLAGS_RELEASE STREQUAL "-O3 -DNDEBUG")
    set(CMAKE_CXX_FLAGS_RELEASE "-O2 -DNDEBUG")
endif()

find_program(CCACHE ccache)
if(CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
    set(CMAKE_CXX_COMPILER_LAUNCHER "${CCACHE}")
endif()

if(MSVC)
    add_compile_options(/W4 /utf-8 /permissive- /Zc:__cplusplus)
    add_compile_options($<$<BOOL:${ZAB_WERROR}>:/WX>)
else()
    add_compile_options(-Wall -Wextra $<$<BOOL:${ZAB_WERROR}>:-Werror>)
    add_compile_options("-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=")  # an internal error names its file from the root
    if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
        # These are false alarms about std::variant and std::string. The sanitizers look for the real ones.
        add_compile_options(-Wno-maybe-uninitialized $<$<BOOL:${MINGW}>:-Wno-restrict>)
        # It would look for its own garbage from 128 MB on, which is a quarter of its time.
        add_compile_options(--param=ggc-min-heapsize=$<IF:$<BOOL:${ZAB_LARGE_HEAP}>,1835008,524288> --param=ggc-min-expand=30)
        # In unity a source is an include, and GCC takes its own types for those of a header.
        add_compile_options($<$<BOOL:${ZAB_UNITY}>:-Wno-subobject-linkage>)
    endif()
endif()
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")  # every edit links several large programs, and LLD is by far the quickest
    include(CheckLinkerFlag)
    check_linker_flag(CXX -fuse-ld=lld ZAB_HAS_LLD)
    add_link_options($<$<BOOL:${ZAB_HAS_LLD}>:-fuse-ld=lld>)
endif()
if(WIN32)
    add_compile_definitions(NOMINMAX WIN32_LEAN_AND_MEAN)
    add_compile_options($<$<COMPILE_LANGUAGE:CXX>:$<IF:$<BOOL:${MSVC}>,/bigobj,-Wa$<COMMA>-mbig-obj>>)
    add_link_options($<IF:$<BOOL:${MSVC}>,/STACK:8388608,LINKER:--stack=8388608>)  # as much as Linux gives each thread
endif()
if(ZAB_SANITIZE)
    add_compile_options(-fsanitize=${ZAB_SANITIZE} -fno-omit-frame-pointer)
    add_link_options(-fsanitize=${ZAB_SANITIZE})
endif()

# --- what is needed ---------------------------------------------------------------------------------------------------

if(NOT EMSCRIPTEN)
    find_package(Threads REQUIRED)
endif()
find_package(PkgConfig REQUIRED)
pkg_check_modules(DEFLATE REQUIRED IMPORTED_TARGET libdeflate)
pkg_check_modules(NETTLE REQUIRED IMPORTED_TARGET nettle>=3.4)
if(ZAB_PURE_ENGINE)
    find_package(Qt6 6.4 REQUIRED COMPONENTS Core Test)
elseif(EMSCRIPTEN)
    include(app/package/web/libraries.cmake)
else()
    find_package(Qt6 6.4 REQUIRED COMPONENTS Core Gui Widgets Network PrintSupport Test LinguistTools)
    find_package(ZLIB 1.2.9 REQUIRED)
    if(APPLE)  # Homebrew keeps it off the search path, because macOS has the library without its headers
        list(APPEND CMAKE_PREFIX_PATH /opt/homebrew/opt/libarchive /usr/local/opt/libarchive)
    endif()
    find_package(LibArchive 3.4 REQUIRED)
    find_package(GIF 5.1 REQUIRED)
    pkg_check_modules(MICROHTTPD REQUIRED IMPORTED_TARGET libmicrohttpd>=0.9.74)
    if(WIN32)
        target_link_libraries(PkgConfig::MICROHTTPD INTERFACE ws2_32)  # a static library brings none of its own
        target_compile_definitions(LibArchive::LibArchive INTERFACE LIBARCHIVE_STATIC)
    endif()
    pkg_check_modules(QRENCODE REQUIRED IMPORTED_TARGET libqrencode)
    if(UNIX AND NOT APPLE)
        pkg_check_modules(DESKTOP REQUIRED IMPORTED_TARGET dbus-1 xcb xcb-randr xcb-screensaver)
    endif()
    if(NOT ZAB_QCUSTOMPLOT_SOURCE AND DEFINED ENV{ZAB_QCUSTOMPLOT_SOURCE})
        set_property(CACHE ZAB_QCUSTOMPLOT_SOURCE PROPERTY VALUE "$ENV{ZAB_QCUSTOMPLOT_SOURCE}")
    endif()
    if(ZAB_QCUSTOMPLOT_SOURCE)
        get_filename_component(plot "${ZAB_QCUSTOMPLOT_SOURCE}" ABSOLUTE)
        if(NOT EXISTS "${plot}/qcustomplot.h" OR NOT EXISTS "${plot}/qcustomplot.cpp")
            message(FATAL_ERROR "ZAB_QCUSTOMPLOT_SOURCE must be a folder with qcustomplot.h and qcustomplot.cpp: ${plot}")
        endif()
        add_library(qcustomplot STATIC "${plot}/qcustomplot.cpp" "${plot}/qcustomplot.h")
        add_library(QCustomPlotQt6::QCustomPlotQt6 ALIAS qcustomplot)
        set_target_properties(qcustomplot PROPERTIES AUTOMOC ON EXPORT_COMPILE_COMMANDS OFF)
        target_compile_options(qcustomplot PRIVATE $<IF:$<BOOL:${MSVC}>,/w,-w>)
        target_include_directories(qcustomplot SYSTEM PUBLIC "${plot}")
        target_link_libraries(qcustomplot PUBLIC Qt6::Widgets Qt6::PrintSupport)
    else()
        find_package(QCustomPlotQt6 QUIET)
    endif()
    if(NOT TARGET QCustomPlotQt6::QCustomPlotQt6)
        # Elsewhere than on Debian QCustomPlot brings no CMake package.
        find_path(QCUSTOMPLOT_INCLUDE_DIR qcustomplot.h)
        find_library(QCUSTOMPLOT_LIBRARY NAMES QCustomPlotQt6 qcustomplot-qt6 qcustomplot2 qcustomplot)
        if(NOT QCUSTOMPLOT_INCLUDE_DIR OR NOT QCUSTOMPLOT_LIBRARY)
            message(FATAL_ERROR "QCustomPlot 2.1 for Qt 6 was not found. Install it, or get its source from "
                "https://www.qcustomplot.com and set ZAB_QCUSTOMPLOT_SOURCE to the folder with qcustomplot.h.")
        endif()
        add_library(QCustomPlotQt6::QCustomPlotQt6 UNKNOWN IMPORTED)
        set_target_properties(QCustomPlotQt6::QCustomPlotQt6 PROPERTIES
            IMPORTED_LOCATION "${QCUSTOMPLOT_LIBRARY}"
            INTERFACE_INCLUDE_DIRECTORIES "${QCUSTOMPLOT_INCLUDE_DIR}"
            INTERFACE_LINK_LIBRARIES "Qt6::Widgets;Qt6::PrintSupport")
    endif()
endif()
qt_standard_project_setup()  # the install folders
set(CMAKE_AUTOUIC OFF)       # windows are written in C++
# AUTOMOC lets moc read all that a header includes: 23 s instead of 1 for the window, and nothing comes of it.
set(CMAKE_AUTOMOC OFF)

add_compile_definitions(ZAB_VERSION="${PROJECT_VERSION}")
include(app/build/batches.cmake)

# --- resources and translations: whoever links zab_resources has them under :/ ----------------------------------------

if(NOT ZAB_PURE_ENGINE)
    file(CONFIGURE OUTPUT resources.cpp CONTENT "// The resources are object files of their own, beside this one.\n")
    qt_add_library(zab_resources STATIC "${PROJECT_BINARY_DIR}/resources.cpp")
    target_link_libraries(zab_resources PUBLIC Qt6::Core)
    file(GLOB resourceFiles CONFIGURE_DEPENDS resources/lessons/*.lab resources/scenarios/*.lab resources/exhibits/*.lab resources/icons/*
        resources/questions/*.lab resources/claims/*.lab resources/challenges/*.lab resources/phone/* resources/page/* resources/text_ids.tsv
        resources/assignments/*.py resources/assignments/*/*.py resources/assignments/*/*.md resources/assignments/*/*.json
        resources/assignments/*.java resources/assignments/*/*.java)
    if(resourceFiles)
        qt_add_resources(zab_resources files PREFIX "/" BASE resources FILES ${resourceFiles})
    endif()

    file(GLOB lessons CONFIGURE_DEPENDS resources/lessons/*.lab resources/scenarios/*.lab resources/exhibits/*.lab resources/questions/*.lab
        resources/claims/*.lab resources/challenges/*.lab translations/former_texts.txt)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${lessons})
    include(translations/lesson_texts.cmake)
    zab_lesson_texts(OUTPUT "${PROJECT_BINARY_DIR}/lesson_texts.h" LESSONS ${lessons})

    # The target update_translations brings the .ts files up to date; a second time it changes nothing.
    file(GLOB translations CONFIGURE_DEPENDS translations/*.ts)
    file(GLOB_RECURSE translatedSources CONFIGURE_DEPENDS engine/*.h engine/*.cpp ui/*.h ui/*.cpp app/*.h app/*.cpp)
    qt_add_translations(zab_resources TS_FILES ${translations} RESOURCE_PREFIX "/i18n"
        SOURCES ${translatedSources} "${PROJECT_BINARY_DIR}/lesson_texts.h"
        INCLUDE_DIRECTORIES "${PROJECT_SOURCE_DIR}" LUPDATE_OPTIONS -no-obsolete -locations none)

    qt_add_resources(zab_resources bothLanguages PREFIX "/i18n" BASE translations FILES ${translations})  # for the search

    # English needs no translation but "1 session" and "2 sessions": a file of plurals alone, written by hand, held by tst_translations.
    add_custom_command(OUTPUT "${PROJECT_BINARY_DIR}/zablab_en.qm" DEPENDS translations/plurals/zablab_en.ts
        COMMAND Qt6::lrelease -silent "${PROJECT_SOURCE_DIR}/translations/plurals/zablab_en.ts" -qm "${PROJECT_BINARY_DIR}/zablab_en.qm")
    qt_add_resources(zab_resources plurals PREFIX "/i18n" BASE "${PROJECT_BINARY_DIR}" FILES "${PROJECT_BINARY_DIR}/zablab_en.qm")
endif()
if(EMSCRIPTEN)  # the page downloads the manual's images when they are shown
    file(GLOB manual CONFIGURE_DEPENDS docs/*.md docs/zh_CN/*.md)
    qt_add_resources(zab_resources manual PREFIX "/" BASE "${PROJECT_SOURCE_DIR}" FILES ${manual})
elseif(NOT ZAB_PURE_ENGINE)
    # As an ordinary resource, the manual would be 32 MB of C++ to compile.
    file(GLOB manual CONFIGURE_DEPENDS RELATIVE "${PROJECT_SOURCE_DIR}" docs/*.md docs/zh_CN/*.md docs/images/*.png)
    file(RELATIVE_PATH sourceDir "${PROJECT_BINARY_DIR}" "${PROJECT_SOURCE_DIR}")
    list(TRANSFORM manual REPLACE "^(.+)$" "<file alias=\"\\1\">${sourceDir}/\\1</file>")
    # The images are compressed already, and rcc would take seconds to find that out.
    list(TRANSFORM manual REPLACE "\\.png\">" ".png\" compression-algorithm=\"none\">")
    list(JOIN manual "\n" manual)
    file(CONFIGURE OUTPUT manual.qrc CONTENT "<RCC><qresource>\n${manual}\n</qresource></RCC>\n")
    qt_add_big_resources(manualObject "${PROJECT_BINARY_DIR}/manual.qrc")
    target_sources(zab_resources PRIVATE ${manualObject})
endif()

# --- libraries: one per side of an include border ---------------------------------------------------------------------

if(EMSCRIPTEN)  # these need sockets or processes, and no group gets them
    zab_take_sources(ui/features/phones/* ui/widgets/classroom/phone_* ui/widgets/attach/* ui/widgets/sandbox/gateway_panel
        ui/widgets/files/export_process ui/features/export/video ui/features/export/lecture* ui/features/export/web_page
        ui/features/export/sequences ui/features/export/gif_writer
        engine/core/platform/posix/child_process engine/core/platform/posix/event_loop engine/core/platform/posix/signals
        engine/core/platform/posix/screen_awake engine/core/platform/posix/x11_monitors)
endif()

# zab_library(name header library...)
function(zab_library name header)
    add_library(${name} STATIC)
    target_link_libraries(${name} PUBLIC ${ARGN})
    zab_use_header(${name} ${header})
endfunction()

# The ids of the rules without their sentences: nearly every source needs the ids, and the sentences change often.
file(READ engine/zookeeper/zab/rules_list.h rules)
string(REGEX MATCHALL "\nZAB_RULE\\([A-Za-z0-9]+," rules "${rules}")
list(TRANSFORM rules REPLACE "\nZAB_RULE\\(" "")
list(JOIN rules "\n" rules)
file(CONFIGURE OUTPUT generated/engine/zookeeper/zab/rule_ids.h CONTENT "${rules}\n")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS engine/zookeeper/zab/rules_list.h)
include_directories("${PROJECT_SOURCE_DIR}" "${PROJECT_BINARY_DIR}/generated")

zab_header(engine_header LEVEL COLD HEADERS app/build/engine_header.h)
if(NOT ZAB_PURE_ENGINE)
    add_compile_definitions(QT_STATICPLUGIN)  # for ui/drawing/theme/icon_plugin.h, but Qt's own headers read it
    zab_header(qt_header LEVEL COLD HEADERS app/build/qt_header.h LINK Qt6::Core)
endif()

# The part of the engine that uses no Qt. Ninja starts the batches in this order, so the longest comes first.
zab_library(zab_engine engine_header Threads::Threads PkgConfig::DEFLATE PkgConfig::NETTLE)
zab_link_first(zab_engine zab_engine)
set(zk engine/zookeeper)
set(sim engine/simulator)
# Every packet and every transaction passes through these files. tests/bench/instructions.py measures the result.
zab_group(zab_engine replica HOT ${zk}/wire/records ${zk}/tree/data_tree ${zk}/tree/paths ${zk}/tree/prep
    ${zk}/zab/broadcast ${zk}/zab/effects ${zk}/zab/quorum ${zk}/zab/replica ${zk}/zab/txn_log ${zk}/client/client
    ${zk}/server/answers ${zk}/server/payloads ${zk}/server/pipeline ${zk}/server/processors ${zk}/server/server)
zab_group(zab_engine steps HOT engine/core/base/event ${zk}/zab/message ${sim}/trace/trace ${sim}/lab/lab
    ${sim}/world/network ${sim}/world/paths ${sim}/world/pending_list ${sim}/world/world)
zab_group(zab_engine server WARM engine/core/base/* ${zk}/wire/* ${zk}/tree/* ${zk}/zab/* ${zk}/ops/* ${zk}/server/*
    ${sim}/trace/* ${sim}/check/* ${sim}/facts/* ${sim}/lab/* engine/bug_search/*)
zab_group(zab_engine calls WARM ${sim}/calls/*)
zab_group(zab_engine explain COOL engine/teaching/explain/*)
zab_group(zab_engine script COOL ${zk}/client/* ${sim}/* engine/script/language/* engine/script/player/*
    engine/teaching/badges/* engine/runs/compare/* engine/runs/document/* engine/runs/branches/*)
zab_group(zab_engine teaching COLD engine/script/* engine/teaching/*)

if(NOT ZAB_PURE_ENGINE)
    zab_library(zab_host qt_header zab_engine LibArchive::LibArchive ZLIB::ZLIB Qt6::Core Qt6::Network)
    zab_link_first(zab_host zab_engine zab_host)
    zab_group(zab_host host WARM engine/core/files/* ${zk}/storage/* engine/runs/* engine/runtime/*)
    zab_group(zab_host archives COOL engine/real_ensemble/logs/archive_reader)  # its library includes the system's headers
    zab_group(zab_host problems COOL engine/real_ensemble/problems/*)
    zab_group(zab_host logs HOT engine/real_ensemble/logs/*)
    zab_group(zab_host incident COOL engine/real_ensemble/diagnosis/* engine/real_ensemble/incident/*
        engine/real_ensemble/observed/*)
    zab_group(zab_host real_ensemble COLD engine/real_ensemble/*)
    if(TARGET PkgConfig::DESKTOP)  # Only the window links the desktop's libraries.
        add_library(zab_screens STATIC)
        target_link_libraries(zab_screens PRIVATE Qt6::Core Threads::Threads PkgConfig::DESKTOP)
        zab_group(zab_screens screens COOL engine/core/platform/posix/screen_awake engine/core/platform/posix/x11_monitors)
    endif()
    # A group of its own keeps the macros of the system's headers away from other code.
    if(WIN32)
        zab_group(zab_host platform WARM engine/core/platform/windows/*)
        target_link_libraries(zab_host PUBLIC ws2_32)
    else()
        zab_group(zab_host platform WARM engine/core/platform/posix/*)
    endif()
    if(EMSCRIPTEN)
        zab_group(zab_host browser COOL engine/core/platform/web/*)
    endif()

    zab_library(zab_export qt_header zab_ui_core GIF::GIF)
    zab_group(zab_export export COOL ui/features/export/*)

    zab_library(zab_ui_core qt_header zab_host zab_resources Qt6::Gui)
    zab_link_first(zab_ui_core zab_engine zab_host zab_ui_core)
    if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")  # it takes an `emit` after an `else` for a deeper indentation
        target_compile_options(zab_ui_core PRIVATE -Wno-misleading-indentation)
    endif()
    zab_group(zab_ui_core pixels HOT ui/drawing/paint/pixels)
    zab_group(zab_ui_core views WARM ui/drawing/* ui/views/*)
    zab_group(zab_ui_core models COOL ui/bridge/* ui/models/* ui/words/text/* ui/words/narration/*
        ui/words/comparison/* ui/features/search/*)
    zab_group(zab_ui_core features COLD ui/words/* ui/features/course/* ui/features/files/* ui/features/plans/*
        ui/features/worksheet/*)

    zab_library(zab_ui qt_header zab_export Qt6::Widgets QCustomPlotQt6::QCustomPlotQt6 PkgConfig::MICROHTTPD PkgConfig::QRENCODE)
    target_link_libraries(zab_ui PRIVATE $<TARGET_NAME_IF_EXISTS:zab_screens>)
    zab_group(zab_ui phone_server COLD ui/features/phones/phone_server)  # its library includes the system's headers
    zab_group(zab_ui widgets COLD ui/features/phones/* ui/widgets/*)
endif()

# --- programs ---------------------------------------------------------------------------------------------------------

if(EMSCRIPTEN)
    include(app/package/web/program.cmake)
elseif(NOT ZAB_PURE_ENGINE)
    qt_add_executable(zablab)
    target_link_libraries(zablab PRIVATE zab_ui)
    zab_use_header(zablab qt_header)
    zab_group(zablab zablab COLD app/desktop/*)
    qt_add_executable(zab)
    target_link_libraries(zab PRIVATE zab_export PkgConfig::MICROHTTPD)
    zab_use_header(zab qt_header)
    zab_group(zab control COLD app/testing/control/*)  # its library includes the system's headers
    zab_group(zab run COOL app/cli/zab_run app/bench/*)  # these loop over every step
    zab_group(zab zab COLD app/cli/* app/testing/*)
    # The packages must run on computers that have only an older C++ runtime.
    foreach(program IN ITEMS zablab zab)
        target_link_options(${program} PRIVATE $<$<AND:$<PLATFORM_ID:Linux>,$<CONFIG:Release>>:-static-libstdc++>)
    endforeach()
    # Nothing builds this. It tells the linter how to compile app/web.
    add_library(zablab_web OBJECT EXCLUDE_FROM_ALL)
    target_link_libraries(zablab_web PRIVATE zab_ui)
    zab_group(zablab_web web COOL app/web/*)
    if(WIN32)
        include(app/package/windows/programs.cmake)
    endif()
    include(app/package/install.cmake)
endif()

# --- tests ------------------------------------------------------------------------------------------------------------

include(CTest)
if(BUILD_TESTING)
    add_subdirectory(tests)
endif()
