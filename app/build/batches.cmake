# SPDX-License-Identifier: GPL-3.0-or-later
# How sources become compiler calls. CONTRIBUTING.md explains the batches.

# With Clang, one precompiled header serves every level of optimization, and makes a small batch cheap.
# GCC's takes 400 MB and serves one level, so it is made for the level that has the most batches.
if(ZAB_UNITY AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND NOT EMSCRIPTEN)
    set(precompiles ON)
    set(precompilesEveryLevel ON)
elseif(ZAB_UNITY AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_SYSTEM_NAME STREQUAL "Linux")
    set(precompiles ON)
endif()

# ./lab lists the sources with uncommitted changes. Each is compiled alone, so that its next edit is quick.
set(editedList "${PROJECT_BINARY_DIR}/edited-sources")
if(NOT EXISTS "${editedList}")
    file(TOUCH "${editedList}")
endif()
file(STRINGS "${editedList}" editedSources)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${editedList}")

# zab_header(name [LEVEL level] HEADERS header... LINK library...): precompiles the headers for zab_use_header().
function(zab_header name)
    cmake_parse_arguments(arg "" "LEVEL" "HEADERS;LINK" ${ARGN})
    if(NOT precompiles)
        return()
    endif()
    file(CONFIGURE OUTPUT ${name}.cpp CONTENT "// This source only carries a precompiled header.\n")
    add_library(${name} OBJECT "${CMAKE_CURRENT_BINARY_DIR}/${name}.cpp")
    target_link_libraries(${name} PRIVATE ${arg_LINK})
    target_precompile_headers(${name} PRIVATE ${arg_HEADERS})
    if(precompilesEveryLevel)
        target_compile_options(${name} PRIVATE "SHELL:-Xclang -fno-pch-timestamp")  # ccache needs the same bytes each time
    elseif(arg_LEVEL)
        zab_optimization(options ${arg_LEVEL})
        target_compile_options(${name} PRIVATE "${options}")
    endif()
endfunction()

function(zab_use_header target header)
    if(NOT precompiles)
        return()
    endif()
    target_precompile_headers(${target} REUSE_FROM ${header})
    if(precompilesEveryLevel)  # Ninja, not Clang, checks that it is up to date.
        target_compile_options(${target} PRIVATE "SHELL:-Xclang -fno-validate-pch")
    else()  # Another release of Qt may test a macro that differs. GCC then only reads the headers again.
        target_compile_options(${target} PRIVATE -Wno-error=invalid-pch)
    endif()
endfunction()

# zab_moc(target group source...): makes <name>.moc of each source, to be included.
function(zab_moc target group)
    set(made)
    set(defines)
    if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
        set(defines -DQ_OS_LINUX)  # moc reads no Qt header here, and would leave out the tests that are for Linux alone
    endif()
    foreach(source IN LISTS ARGN)
        get_filename_component(name "${source}" NAME_WE)
        set(output "${CMAKE_CURRENT_BINARY_DIR}/moc/${name}.moc")
        add_custom_command(OUTPUT "${output}" DEPENDS "${source}" VERBATIM
            COMMAND Qt6::moc ${defines} -o "${output}" "${source}")
        list(APPEND made "${output}")
    endforeach()
    add_custom_target(${group}_moc DEPENDS ${made})  # as a part of the target it would wait for all that the target links
    add_dependencies(${target} ${group}_moc)
    target_include_directories(${target} PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/moc")
endfunction()

# zab_take_sources(pattern...): sets `sources` and `headers` to the files that no earlier call has taken.
function(zab_take_sources)
    list(TRANSFORM ARGN APPEND ".cpp" OUTPUT_VARIABLE sourcePatterns)
    list(TRANSFORM ARGN APPEND ".h" OUTPUT_VARIABLE headerPatterns)
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS RELATIVE "${PROJECT_SOURCE_DIR}" ${sourcePatterns})
    file(GLOB_RECURSE headers CONFIGURE_DEPENDS ${headerPatterns})
    get_property(taken GLOBAL PROPERTY ZAB_BATCHED_SOURCES)
    list(REMOVE_ITEM sources "" ${taken})
    list(REMOVE_ITEM headers "" ${taken})
    set_property(GLOBAL APPEND PROPERTY ZAB_BATCHED_SOURCES ${sources} ${headers})
    set(sources "${sources}" PARENT_SCOPE)
    set(headers "${headers}" PARENT_SCOPE)
endfunction()

# zab_split(name size source...): cuts the sources into even batches of at most `size`. It sets `batches` to their
# names, and `<batch>_sources` for each.
function(zab_split name size)
    list(LENGTH ARGN total)
    math(EXPR count "(${total} + ${size} - 1) / ${size}")
    set(batches)
    foreach(number RANGE 1 ${count})
        math(EXPR first "${total} * (${number} - 1) / ${count}")
        math(EXPR length "${total} * ${number} / ${count} - ${first}")
        list(SUBLIST ARGN ${first} ${length} sources)
        list(APPEND batches ${name}_${number})
        set(${name}_${number}_sources "${sources}" PARENT_SCOPE)
    endforeach()
    set(batches "${batches}" PARENT_SCOPE)
endfunction()

# zab_include_line(variable source): the source's line in its batch. .ci/tidy.py also reads the edited ones.
function(zab_include_line variable source)
    if(source IN_LIST editedSources)
        set(${variable} "// edited: #include \"${source}\"\n" PARENT_SCOPE)
    else()
        set(${variable} "#include \"${source}\"\n" PARENT_SCOPE)
    endif()
endfunction()

# zab_optimization(variable level): the options for a level of zab_group().
function(zab_optimization variable level)
    set(options)
    if(EMSCRIPTEN AND level MATCHES "COOL|COLD")  # every byte is downloaded
        set(options -Oz)
    elseif(EMSCRIPTEN AND level STREQUAL "HOT")
        set(options -O2)
    elseif(CMAKE_CXX_COMPILER_ID MATCHES "Clang")
        set(HOT -O3 -mllvm -inline-threshold=3000)
        set(COOL -Os)
        set(COLD -Os)
        if(CMAKE_SYSTEM_NAME STREQUAL "Linux")  # -O0 needs zab_link_first()
            set(COLD -O0)
        endif()
        set(options ${${level}})
    elseif(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
        set(HOT -O3 --param=inline-unit-growth=200)
        set(COOL -O1)
        set(COLD -O1)  # GCC is hardly quicker at -O0
        set(options ${${level}})
    endif()
    set(${variable} "$<$<CONFIG:Release,MinSizeRel>:${options}>" PARENT_SCOPE)
endfunction()

# zab_group(target name level pattern...): adds the sources that no earlier group has, so a new file needs no edit here.
# With ZAB_UNITY, they are compiled in batches. The level says how hard the compiler optimizes:
#   HOT   inner loops, in one batch so that they are inlined across files
#   WARM  the simulation and the frames
#   COOL  code that takes a small share of any run or frame
#   COLD  code that mostly calls Qt or the other levels, or that runs once for each action of the user
function(zab_group target name level)
    zab_take_sources(${ARGN})
    if(NOT sources)
        return()
    endif()
    set(mocs)
    foreach(header IN LISTS headers)
        file(STRINGS "${header}" marks REGEX "^ *Q_(OBJECT|GADGET|NAMESPACE)" LIMIT_COUNT 1)
        if(marks)
            list(APPEND mocs "${header}")
        endif()
    endforeach()
    if(mocs)
        zab_moc(${target} ${name} ${mocs})
        set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${headers})  # a header may get its first Q_OBJECT
    endif()

    set(batchSize 24)
    if(level STREQUAL "HOT" OR EMSCRIPTEN)  # in the browser, whole groups make the download smaller
        list(LENGTH sources batchSize)
    elseif(level STREQUAL "COLD" OR NOT precompilesEveryLevel)  # GCC instantiates the header's templates in every batch
        set(batchSize 36)
    endif()
    zab_split(${name} ${batchSize} ${sources})
    list(GET batches -1 lastBatch)
    set(compiled)
    foreach(batch IN LISTS batches)
        set(content)
        foreach(source IN LISTS ${batch}_sources)
            if(ZAB_UNITY)
                zab_include_line(line "${source}")
                string(APPEND content "${line}")
            endif()
            if(NOT ZAB_UNITY OR source IN_LIST editedSources)
                list(APPEND compiled "${source}")
            endif()
        endforeach()
        foreach(header IN LISTS mocs)  # moc's output goes where its header is parsed anyway
            string(REGEX REPLACE "\\.h$" ".cpp" source "${header}")
            file(RELATIVE_PATH source "${PROJECT_SOURCE_DIR}" "${source}")
            if(source IN_LIST ${batch}_sources OR (batch STREQUAL lastBatch AND NOT source IN_LIST sources))
                get_filename_component(stem "${header}" NAME_WE)
                string(APPEND content "#include \"${stem}.moc\"\n")
            endif()
        endforeach()
        if(content)
            file(CONFIGURE OUTPUT "batches/${batch}.cpp" CONTENT "${content}")
            list(APPEND compiled "${PROJECT_BINARY_DIR}/batches/${batch}.cpp")
        endif()
    endforeach()
    target_sources(${target} PRIVATE ${compiled} ${headers})
    zab_optimization(options ${level})
    # Without its optimized pixels, the window would be too slow to use.
    if(ZAB_FIRST_PASS AND NOT name STREQUAL "pixels")
        zab_optimization(options COLD)
        list(APPEND options -DZAB_FIRST_PASS)
    endif()
    set_property(SOURCE ${compiled} PROPERTY COMPILE_OPTIONS "${options}")
    if(NOT precompilesEveryLevel AND level MATCHES "HOT|WARM")
        set_property(SOURCE ${compiled} PROPERTY SKIP_PRECOMPILE_HEADERS ON)
    endif()
endfunction()

# zab_link_first(library library...): whoever links the first library gets the objects of the others before its own.
# Of all copies of a template, the linker keeps the first, and that must not be an unoptimized one.
function(zab_link_first library)
    if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
        foreach(optimized IN LISTS ARGN)
            target_link_options(${library} INTERFACE "$<TARGET_OBJECTS:${optimized}>")
        endforeach()
    endif()
endfunction()
