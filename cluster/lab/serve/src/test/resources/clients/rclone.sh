export RCLONE_CONFIG=config
rclone mkdir sandstore:demo
rclone sync tree sandstore:demo --s3-upload-cutoff 10M
rclone check tree sandstore:demo
rclone sync sandstore:demo copy
diff -r tree copy
curl -fsS "$(rclone -q link sandstore:demo/big)" | cmp - tree/big
