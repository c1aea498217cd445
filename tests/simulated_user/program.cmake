# SPDX-License-Identifier: GPL-3.0-or-later
# The simulated user is a program of its own, because it replaces the C library's clock.
file(GLOB sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_LIST_DIR}/*.cpp")
add_executable(simulated_user ${sources})
target_link_libraries(simulated_user PRIVATE zab_ui Qt6::Test)
target_compile_definitions(simulated_user PRIVATE ZAB_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
set_target_properties(simulated_user PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}"
    UNITY_BUILD ${ZAB_UNITY} UNITY_BUILD_BATCH_SIZE 0)
# Its checks look at every frame and every event, so they are optimized, unlike other tests.
target_compile_options(simulated_user PRIVATE $<$<CONFIG:Release>:-O1>)
add_dependencies(tst_simulated_user simulated_user)
add_dependencies(tst_simulated_lectures simulated_user)
add_dependencies(tst_simulated_places simulated_user)
