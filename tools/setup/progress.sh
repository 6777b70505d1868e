#!/usr/bin/env bash
# Functions that tell what a build is doing. tools/setup/setup.sh sources them.

say() { printf '%s\n' "$*"; }
die() { printf 'error: %s\n' "$*" >&2; exit 1; }

stage_count=0
stage_number=0

# plan_stages COUNT: sets the number of stages that the script will announce.
plan_stages() { stage_count=$1; }

# stage TITLE: announces the next stage.
stage() {
    stage_number=$((stage_number + 1))
    printf '\n== [%s/%s] %s\n' "$stage_number" "$stage_count" "$1"
}

# The background job that is left to finish when the script ends, if any.
spared_job=

# Stops the background jobs, each of which has its own process group.
stop_jobs() {
    local job
    for job in $(jobs -pr); do
        [ "$job" = "$spared_job" ] || kill -- "-$job" 2>/dev/null || true
    done
}
trap stop_jobs EXIT

# label_lines LABEL: copies its input, with a label before each line.
label_lines() {
    local line erase=
    # The line may be showing the progress bar of the Cargo in the foreground.
    [ ! -t 1 ] || erase=$'\033[K'
    while IFS= read -r line; do
        printf '%s(%s) %s\n' "$erase" "$1" "$line"
    done
}

# beside LABEL COMMAND...: starts a command in the background, and sets `job` to its process. Its output is labelled.
beside() {
    local label=$1
    shift
    # Job control gives it a process group, so that stopping it also stops its compilers.
    set -m
    ("$@" 2>&1 | label_lines "$label") </dev/null &
    set +m
    job=$!
}
