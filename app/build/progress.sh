# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# Runs a build and says how far it is. ./lab sources this, also on macOS, which has bash 3.2.

# aboutMinutes SECONDS
aboutMinutes() {
    local minutes=$((($1 + 30) / 60))
    case $minutes in
        0) echo "less than a minute" ;;
        1) echo "about a minute" ;;
        *) echo "about $minutes minutes" ;;
    esac
}

# pendingCompilerCalls FOLDER [TARGET...]: how many times the build will call the compiler.
# A dry run of build.ninja stops at its own check for new files, so Ninja gets the same file under another name.
pendingCompilerCalls() {
    local folder=$1
    shift
    ninja -C "$folder" build.ninja >/dev/null 2>&1 || true  # the real build reports a failure
    cp "$folder/build.ninja" "$folder/dry-run.ninja"
    NINJA_STATUS='' ninja -C "$folder" -f dry-run.ninja -n "$@" 2>/dev/null | grep -cE "$longCall" || true
}
# The other compiler calls are for resources, and take a second.
longCall='Building CXX object .*(batches/|cmake_pch|edited/|dir/(app|engine|ui)/)'

# showProgress TOTAL: turns Ninja's output into one line for each compiler call, or for ten seconds without one.
# Errors and warnings pass through. It ends at the line "exit N", and returns N.
showProgress() {
    local total=$1 done=0 start=$SECONDS left='' line waitingSince failed='' linesAfter=0 isKilled=''
    while true; do
        waitingSince=$SECONDS
        if ! IFS= read -r -t 10 line; then
            # In bash 3.2, only the time tells a timeout from the end of the input.
            [ $((SECONDS - waitingSince)) -ge 9 ] || return 1
            say "$done of $total compiled$left"
            continue
        fi
        case $line in
            "exit "*) break ;;
            "ninja: no work to do." | "    Generated "* | "Updating '"*) ;;
            "step "*)
                [[ $line =~ $longCall ]] || continue
                [ -z "$failed" ] || continue
                done=$((done + 1))
                # The first calls say little about the rest, because the cores are not all busy yet.
                if [ "$done" -ge $((total / 6 + 2)) ] && [ "$done" -lt "$total" ]; then
                    left=", $(aboutMinutes $(((SECONDS - start) * (total - done) / done))) left"
                else
                    left=''
                fi
                say "$done of $total compiled$left"
                ;;
            *)
                printf '%s\n' "$line"
                case $line in
                    "FAILED: "*) failed=1 linesAfter=0 ;;
                    "ninja: build stopped"*) [ "$linesAfter" != 1 ] || isKilled=1 ;;  # only its command, and no message
                    Killed | *": Killed"* | *"signal 9"* | *"out of memory"*) isKilled=1 ;;
                    *) linesAfter=$((linesAfter + 1)) ;;
                esac
                ;;
        esac
    done
    if [ -n "$failed" ] && [ -n "$isKilled" ]; then
        say "the compiler was killed, most likely because memory ran out. Close other programs and run the command" \
            "again, or put CMAKE_BUILD_PARALLEL_LEVEL=1 before it. The build will continue where it stopped."
    fi
    return "${line#exit }"
}

# buildWithProgress FOLDER JOBS [TARGET...]
buildWithProgress() {
    local folder=$1 jobs=$2 total status=0 secondsPerCall=17
    shift 2
    total=$(pendingCompilerCalls "$folder" "$@")
    if [ "$total" -gt $((4 * jobs)) ]; then
        say "compiling $total batches, $jobs at a time. Expect $(aboutMinutes $((total * secondsPerCall / jobs + 30)))," \
            "or longer on an old computer."
    fi
    {
        NINJA_STATUS='step ' cmake --build "$folder" --parallel "$jobs" ${1:+--target "$@"} 2>&1 || status=$?
        echo "exit $status"
    } | showProgress "$total"
}
