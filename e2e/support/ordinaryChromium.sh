#!/bin/sh
# Starts the Chromium at $ORDINARY_CHROMIUM without CAP_SYS_NICE, like an ordinary user's browser.
# When run as root, Chromium raises the priority of its rendering threads, which can starve the test
# server for seconds on two busy cores.
exec setpriv --inh-caps=-sys_nice --bounding-set=-sys_nice "$ORDINARY_CHROMIUM" "$@"
