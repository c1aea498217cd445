# SPDX-License-Identifier: GPL-3.0-or-later
cmake_minimum_required(VERSION 3.22)
project(ZabLab VERSION 0.1.0 DESCRIPTION "A ZooKeeper ensemble in slow motion" LANGUAGES CXX)

option(ZAB_WERROR "Warnings are errors" OFF)
option(ZAB_UNITY "Several sources in one compiler call: the whole build in half the time, one changed file in twice" OFF)
option(ZAB_PURE_ENGINE "Only the engine without Qt, and its tests (for the thread sanitizer)" OFF)
set(ZAB_SANITIZE "" CACHE STRING "Sanitizers, as -fsanitize= takes them, e.g. address,undefined")

# --- compiler ---------------------------------------------------------------------------------------------------------

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_UNITY_BUILD_BATCH_SIZE 40)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")

get_property(multiConfig GLOBAL PROPERTY GENERATOR_IS_MULTI_CONFIG)
if(NOT multiConfig AND NOT CMAKE_BUILD_TYPE)
    set(CMAKE_BUILD_TYPE Release CACHE STRING "Debug, Release, RelWithDebInfo" FORCE)
endif()

# -O3 takes 7 % longer to compile, and the engine runs no faster for it.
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
    if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
        # False alarms of GCC 12 when it optimises std::string and std::variant; the sanitizers look for the real ones.
        add_compile_options(-Wno-restrict -Wno-maybe-uninitialized)
        # It would look for its own garbage from 128 MB on, which is a tenth of its time.
        add_compile_options(--param=ggc-min-heapsize=524288)
        # In unity a source is an include, and GCC takes its own types for those of a header.
        add_compile_options($<$<BOOL:${ZAB_UNITY}>:-Wno-subobject-linkage>)
    endif()
endif()
if(ZAB_SANITIZE)
    add_compile_options(-fsanitize=${ZAB_SANITIZE} -fno-omit-frame-pointer)
    add_link_options(-fsanitize=${ZAB_SANITIZE})
endif()

# --- what is needed ---------------------------------------------------------------------------------------------------

find_package(Threads REQUIRED)
find_package(ZLIB 1.2.9 REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(NETTLE REQUIRED IMPORTED_TARGET nettle>=3.4)
if(ZAB_PURE_ENGINE)
    find_package(Qt6 6.4 REQUIRED COMPONENTS Core Test)
else()
    find_package(Qt6 6.4 REQUIRED COMPONENTS Core Gui Widgets Network Svg PrintSupport Test LinguistTools)
    find_package(GIF 5.1 REQUIRED)
    pkg_check_modules(MICROHTTPD REQUIRED IMPORTED_TARGET libmicrohttpd>=0.9.74)
    pkg_check_modules(QRENCODE REQUIRED IMPORTED_TARGET libqrencode)
    find_package(QCustomPlotQt6 QUIET)
    if(NOT TARGET QCustomPlotQt6::QCustomPlotQt6)
        # Elsewhere than on Debian QCustomPlot brings no CMake package.
        find_path(QCUSTOMPLOT_INCLUDE_DIR qcustomplot.h REQUIRED)
        find_library(QCUSTOMPLOT_LIBRARY NAMES QCustomPlotQt6 qcustomplot-qt6 qcustomplot2 qcustomplot REQUIRED)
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

# zab_moc(target source...): makes <name>.moc of each source, to be included.
function(zab_moc target)
    set(made)
    foreach(source IN LISTS ARGN)
        get_filename_component(name "${source}" NAME_WE)
        set(output "${CMAKE_CURRENT_BINARY_DIR}/moc/${name}.moc")
        add_custom_command(OUTPUT "${output}" COMMAND Qt6::moc -o "${output}" "${source}" DEPENDS "${source}" VERBATIM)
        list(APPEND made "${output}")
    endforeach()
    add_custom_target(${target}_moc DEPENDS ${made})  # as a part of the target it would wait for all that the target links
    add_dependencies(${target} ${target}_moc)
    target_include_directories(${target} PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/moc")
endfunction()

# --- libraries: one per side of an include border ---------------------------------------------------------------------

# One source more for the target: what moc makes of its headers.
function(zab_moc_headers target)
    set(headers)
    set(includes)
    foreach(header IN LISTS ARGN)
        file(STRINGS "${header}" marks REGEX "^ *Q_(OBJECT|GADGET|NAMESPACE)" LIMIT_COUNT 1)
        if(marks)
            get_filename_component(name "${header}" NAME_WE)
            list(APPEND headers "${header}")
            string(APPEND includes "#include \"${name}.moc\"\n")
        endif()
    endforeach()
    if(headers)
        set(unit "${CMAKE_CURRENT_BINARY_DIR}/moc/${target}.cpp")
        file(CONFIGURE OUTPUT "${unit}" CONTENT "${includes}")
        target_sources(${target} PRIVATE "${unit}")
        zab_moc(${target} ${headers})
        set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${ARGN})  # a header may get its first Q_OBJECT
    endif()
endfunction()

# zab_library(name FOLDERS dir... LINK lib...): all sources below the folders. A new file needs no edit here.
# A library whose folders hold no source yet is header-only.
function(zab_library name)
    cmake_parse_arguments(arg "" "" "FOLDERS;LINK" ${ARGN})
    set(sources)
    foreach(folder IN LISTS arg_FOLDERS)
        file(GLOB_RECURSE found CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/${folder}/*.cpp" "${PROJECT_SOURCE_DIR}/${folder}/*.h")
        list(APPEND sources ${found})
    endforeach()
    set(units ${sources})
    list(FILTER units INCLUDE REGEX "\\.cpp$")
    if(units)
        add_library(${name} STATIC ${sources})
        target_link_libraries(${name} PUBLIC ${arg_LINK})
        target_include_directories(${name} PUBLIC "${PROJECT_SOURCE_DIR}")
        set_target_properties(${name} PROPERTIES UNITY_BUILD ${ZAB_UNITY})
        zab_moc_headers(${name} ${sources})
    else()
        add_library(${name} INTERFACE)
        target_link_libraries(${name} INTERFACE ${arg_LINK})
        target_include_directories(${name} INTERFACE "${PROJECT_SOURCE_DIR}")
    endif()
endfunction()

# The engine: no Qt. Naming the folders keeps engine/host, which is Qt, out.
set(engineFolders engine/base engine/wire engine/tree engine/zab engine/ops engine/server engine/client engine/eureka engine/lookup engine/world engine/trace engine/check
    engine/script engine/lab engine/hunt engine/caption engine/compare engine/lesson engine/document)
zab_library(zab_engine FOLDERS ${engineFolders} LINK Threads::Threads ZLIB::ZLIB PkgConfig::NETTLE)

if(NOT ZAB_PURE_ENGINE)
    zab_library(zab_host FOLDERS engine/host LINK zab_engine Qt6::Core Qt6::Network)
    zab_library(zab_ui_core FOLDERS ui/bridge ui/lens ui/models ui/paint ui/scene ui/text ui/theme LINK zab_host zab_resources Qt6::Gui Qt6::Svg)
    zab_library(zab_export FOLDERS ui/export LINK zab_ui_core GIF::GIF)
    zab_library(zab_ui FOLDERS ui/phones ui/widgets LINK zab_ui_core Qt6::Widgets QCustomPlotQt6::QCustomPlotQt6
        PkgConfig::MICROHTTPD PkgConfig::QRENCODE)
    # These mostly call Qt, and what costs time in a frame stands below them: a third less to compile.
    foreach(library IN ITEMS zab_export zab_ui)
        target_compile_options(${library} PRIVATE $<$<AND:$<CONFIG:Release>,$<CXX_COMPILER_ID:GNU,Clang>>:-O1>)
    endforeach()
endif()

# --- resources and translations: whoever links zab_resources has them under :/ ----------------------------------------

if(NOT ZAB_PURE_ENGINE)
    file(CONFIGURE OUTPUT resources.cpp CONTENT "// The resources are object files of their own, beside this one.\n")
    qt_add_library(zab_resources STATIC "${PROJECT_BINARY_DIR}/resources.cpp")
    target_link_libraries(zab_resources PUBLIC Qt6::Core)
    file(GLOB resourceFiles CONFIGURE_DEPENDS resources/lessons/*.lab resources/scenarios/*.lab resources/exhibits/*.lab resources/icons/*
        resources/questions/*.lab resources/phone/* resources/page/* resources/ZOOKEEPER*.md)
    if(resourceFiles)
        qt_add_resources(zab_resources files PREFIX "/" BASE resources FILES ${resourceFiles})
    endif()

    file(GLOB lessons CONFIGURE_DEPENDS resources/lessons/*.lab resources/scenarios/*.lab resources/exhibits/*.lab resources/questions/*.lab)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${lessons})
    include(translations/lesson_texts.cmake)
    zab_lesson_texts(OUTPUT "${PROJECT_BINARY_DIR}/lesson_texts.h" LESSONS ${lessons})

    # The target update_translations brings the .ts files up to date; a second time it changes nothing.
    file(GLOB translations CONFIGURE_DEPENDS translations/*.ts)
    file(GLOB_RECURSE translatedSources CONFIGURE_DEPENDS engine/*.h engine/*.cpp ui/*.h ui/*.cpp app/*.h app/*.cpp)
    qt_add_translations(zab_resources TS_FILES ${translations} RESOURCE_PREFIX "/i18n"
        SOURCES ${translatedSources} "${PROJECT_BINARY_DIR}/lesson_texts.h"
        INCLUDE_DIRECTORIES "${PROJECT_SOURCE_DIR}" LUPDATE_OPTIONS -no-obsolete -locations none)

    # English needs no translation but "1 session" and "2 sessions": a file of plurals alone, written by hand, held by tst_translations.
    add_custom_command(OUTPUT "${PROJECT_BINARY_DIR}/zablab_en.qm" DEPENDS translations/plurals/zablab_en.ts
        COMMAND Qt6::lrelease -silent "${PROJECT_SOURCE_DIR}/translations/plurals/zablab_en.ts" -qm "${PROJECT_BINARY_DIR}/zablab_en.qm")
    qt_add_resources(zab_resources plurals PREFIX "/i18n" BASE "${PROJECT_BINARY_DIR}" FILES "${PROJECT_BINARY_DIR}/zablab_en.qm")
endif()

# --- programs ---------------------------------------------------------------------------------------------------------

add_compile_definitions(ZAB_VERSION="${PROJECT_VERSION}")

if(NOT ZAB_PURE_ENGINE)
    file(GLOB zablabSources CONFIGURE_DEPENDS app/zablab*.cpp app/zablab*.h)
    file(GLOB zabSources CONFIGURE_DEPENDS app/zab_*.cpp app/zab_*.h)
    if(zablabSources)
        qt_add_executable(zablab ${zablabSources})
        target_link_libraries(zablab PRIVATE zab_ui)
    endif()
    if(zabSources)
        qt_add_executable(zab ${zabSources})
        target_link_libraries(zab PRIVATE zab_export)
        add_dependencies(zablab zab)  # it exports by way of zab
    endif()
    set_target_properties(zablab zab PROPERTIES UNITY_BUILD ${ZAB_UNITY})
    include(app/package/install.cmake)
endif()

# --- tests ------------------------------------------------------------------------------------------------------------

include(CTest)
if(BUILD_TESTING)
    add_subdirectory(tests)
endif()
