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

# pendingCompilerCalls FOLDER [TARGET...]: prints "OUTPUT COST" for each long call that the build will make.
# The cost is in seconds on a 2 GHz Xeon. It follows a batch's sources, target and last -O option, because the first
# third of the batches takes half of the time.
# A dry run of build.ninja stops at its own check for new files, so Ninja gets the same file under another name.
pendingCompilerCalls() {
    local folder=$1
    shift
    ninja -C "$folder" build.ninja >/dev/null 2>&1 || true  # the real build reports a failure
    cp "$folder/build.ninja" "$folder/dry-run.ninja"
    NINJA_STATUS='' ninja -C "$folder" -f dry-run.ninja -n -v "$@" 2>/dev/null |
        awk -v folder="$folder" -v longOutput="$longOutput" '/ -c / {
            output = level = ""
            for (i = 1; i < NF; i++) {
                if ($i == "-o") output = $(i + 1)
                if ($i ~ /^-O.$/) level = $i
            }
            if (output !~ longOutput) next
            perSource = 1.1
            if (level == "-O0") perSource = 0.6
            if (level == "-O3") perSource = 3.5
            if (output ~ /zab_engine|^tests/) perSource *= 2
            batch = folder "/" output
            sub("CMakeFiles/[^/]*/", "", batch)
            sub(/\.o$/, "", batch)
            cost = output ~ /cmake_pch/ ? 20 : 2
            while ((getline line <batch) > 0) if (line ~ /^#include.*\.cpp"/) cost += perSource
            close(batch)
            print output, int(cost)
        }' || true
}
# The other compiler calls are for resources, and take a second.
longOutput='(batches/|cmake_pch|edited/|dir/(app|engine|ui)/)'
longCall="Building CXX object .*$longOutput"

# costOf CALLS [OUTPUT]: the cost of all of these pending calls, or of the one with this output.
costOf() { awk -v output="${2:-}" 'output == "" || $1 == output { sum += $2 } END { print sum + 0 }' <<<"$1"; }

# secondsLeft ELAPSED COST_DONE COST_LEFT CALLS_LEFT JOBS: the calls that are still running count as half done.
secondsLeft() {
    local elapsed=$1 costDone=$2 costLeft=$3 callsLeft=$4 jobs=$5
    local running=$((jobs - 1 < callsLeft ? jobs - 1 : callsLeft))
    local begun=$((costLeft * running / callsLeft / 2))
    echo $((elapsed * (costLeft - begun) / (costDone + begun)))
}

# showProgress TOTAL CALLS JOBS: turns Ninja's output into one line for each compiler call, or for ten seconds without
# one. Errors and warnings pass through. It ends at the line "exit N", and returns N.
showProgress() {
    local total=$1 done=0 start=$SECONDS left='' line waitingSince failed='' linesAfter=0 isKilled=''
    local calls=$2 jobs=$3 cost costDone=0 seconds
    cost=$(costOf "$calls")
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
                costDone=$((costDone + $(costOf "$calls" "${line##* }")))
                # The first calls say little about the rest, because the cores are not all busy yet.
                if [ "$done" -ge $((total / 6 + 2)) ] && [ "$done" -lt "$total" ] && [ "$costDone" -gt 0 ]; then
                    seconds=$(secondsLeft $((SECONDS - start)) $costDone $((cost - costDone)) \
                        $((total - done)) "$jobs")
                    left=", $(aboutMinutes "$seconds") left"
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

# buildWithProgress FOLDER JOBS [TARGET...]: `niceness` lowers the priority of the compilers.
buildWithProgress() {
    local folder=$1 jobs=$2 calls total seconds status=0
    shift 2
    calls=$(pendingCompilerCalls "$folder" "$@")
    total=$(grep -c . <<<"$calls" || true)
    if [ "$total" -gt $((4 * jobs)) ]; then
        seconds=$(($(costOf "$calls") / jobs))  # A recent processor needs little more than half of this.
        say "compiling $total batches, $jobs at a time." \
            "Expect $((seconds / 100 + 1)) to $((seconds / 55 + 2)) minutes, or longer on an old computer."
    fi
    {
        export GLIBC_TUNABLES=${GLIBC_TUNABLES:-glibc.malloc.hugetlb=1}  # Large pages make the compiler faster.
        NINJA_STATUS='step ' ${niceness:+nice -n "$niceness"} cmake --build "$folder" --parallel "$jobs" ${1:+--target "$@"} 2>&1 || status=$?
        echo "exit $status"
    } | showProgress "$total" "$calls" "$jobs"
}
