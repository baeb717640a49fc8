s3cmd -c config mb s3://demo
s3cmd -c config sync tree/ s3://demo/
s3cmd -c config info s3://demo/big
mkdir copy
s3cmd -c config sync s3://demo/ copy/
diff -r tree copy
s3cmd -c config rb --recursive s3://demo
