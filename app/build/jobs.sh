# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# How many jobs this machine can run at once. ./lab sources this, also on macOS, which has bash 3.2.
# The tests of ./lab set ZAB_SYSTEM_ROOT to a folder with a made-up /proc and /sys.

# cgroupFolders CONTROLLER: the folders of this process's control group and of all its parents, in both versions.
# A container may mount its own group as the root, so a folder in the list need not exist.
cgroupFolders() {
    local root=${ZAB_SYSTEM_ROOT:-} controllers path mount
    [ -r "$root/proc/self/cgroup" ] || return 0
    while IFS=: read -r _ controllers path; do
        case ,$controllers, in
            ,,) mount=$root/sys/fs/cgroup ;;
            *,"$1",*) mount=$root/sys/fs/cgroup/$1 ;;
            *) continue ;;
        esac
        while [ -n "${path#/}" ]; do
            echo "$mount$path"
            path=${path%/*}
        done
        echo "$mount"
    done <"$root/proc/self/cgroup"
}

# The processors that this process may use, which a container may restrict by a quota.
usableCores() {
    local cores folder quota period
    cores=$(nproc 2>/dev/null || getconf _NPROCESSORS_ONLN)
    while read -r folder; do
        read -r quota period < <(cat "$folder"/cpu.{max,cfs_quota_us,cfs_period_us} 2>/dev/null | tr '\n' ' ') || true
        [[ $quota =~ ^[1-9][0-9]*$ && $period =~ ^[1-9][0-9]*$ ]] || continue
        quota=$(((quota + period - 1) / period))
        [ "$quota" -ge "$cores" ] || cores=$quota
    done < <(cgroupFolders cpu)
    echo "$cores"
}

# The memory that new processes can get, in MB. It prints nothing if the system does not say.
availableMegabytes() {
    local folder limit used
    if [ "$(uname)" = Darwin ]; then  # macOS compresses other programs' memory, so half of all is a fair share
        sysctl -n hw.memsize 2>/dev/null | awk '{ print int($1 / 2 / 1048576) }' || true
        return
    fi
    {
        awk '$1 == "MemAvailable:" { print int($2 / 1024) }' "${ZAB_SYSTEM_ROOT:-}/proc/meminfo" 2>/dev/null || true
        while read -r folder; do
            # The kernel gives up cached files when it needs to, so only the processes' own memory counts as used.
            used=$(awk '$1 ~ /^(anon|shmem|total_rss|total_shmem)$/ { sum[$1] = $2 } END {
                printf "%.0f", "total_rss" in sum ? sum["total_rss"] + sum["total_shmem"] : sum["anon"] + sum["shmem"] }' \
                "$folder/memory.stat" 2>/dev/null || echo 0)
            for limit in $(cat "$folder"/memory.{max,high,limit_in_bytes} 2>/dev/null || true); do
                [[ ! $limit =~ ^[0-9]{1,15}$ ]] || echo $((limit > used ? (limit - used) / 1048576 : 0))
            done
        done < <(cgroupFolders memory)
    } | sort -n | sed -n 1p
}

# jobsThatFit MOST MEGABYTES: how many jobs of that size fit in memory, from 1 to MOST.
jobsThatFit() {
    local jobs=$1 available
    available=$(availableMegabytes)
    if [ -n "$available" ] && [ $((available / $2)) -lt "$jobs" ]; then jobs=$((available / $2)); fi
    echo $((jobs > 0 ? jobs : 1))
}
