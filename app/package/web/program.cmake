# SPDX-License-Identifier: GPL-3.0-or-later
# zablab.wasm and zablab.js, which make_site.py puts into a page.
qt_add_executable(zablab)
target_link_libraries(zablab PRIVATE zab_ui)
zab_group(zablab web COOL app/web/*)
zab_group(zablab bench WARM app/desktop/zablab_bench_views)
qt_import_plugins(zablab EXCLUDE_BY_TYPE tls networkinformation generic)
set_target_properties(zablab PROPERTIES QT_WASM_INITIAL_MEMORY 64MB QT_WASM_MAXIMUM_MEMORY 2GB)
target_link_options(zablab PRIVATE -sENVIRONMENT=web -sEXPORT_ES6 -sDYNAMIC_EXECUTION=0)
set(postedEvents "${PROJECT_SOURCE_DIR}/app/web/posted_events.js")
target_link_options(zablab PRIVATE "--js-library=${postedEvents}")
set_property(TARGET zablab APPEND PROPERTY LINK_DEPENDS "${postedEvents}")
