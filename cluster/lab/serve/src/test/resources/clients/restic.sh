. ./config
export RESTIC_PASSWORD=test
restic init
restic backup tree
restic --no-cache restore latest --target copy
diff -r tree copy/tree
restic check --read-data
