. ./config
s3() { aws --endpoint-url "$AWS_ENDPOINT_URL" s3 "$@"; } # before version 2.13, aws ignores the variable
s3 mb s3://demo
s3 sync --only-show-errors tree s3://demo
s3 sync --only-show-errors s3://demo copy
diff -r tree copy
s3 cp --only-show-errors s3://demo/big s3://demo/second
curl -fsS "$(s3 presign s3://demo/second)" | cmp - tree/big
