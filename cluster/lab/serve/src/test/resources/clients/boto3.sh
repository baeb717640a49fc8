cat config - >script.py <<'END'
import pathlib, urllib.request, urllib3
s3.create_bucket(Bucket='demo')
files = sorted(str(path) for path in pathlib.Path('tree').rglob('*') if path.is_file())
for name in files:
    s3.upload_file(name, 'demo', name, ExtraArgs={'Metadata': {'mine': 'yes'}})
pages = s3.get_paginator('list_objects').paginate(Bucket='demo', PaginationConfig={'PageSize': 7})
assert [entry['Key'] for page in pages for entry in page['Contents']] == files
assert s3.head_object(Bucket='demo', Key='tree/big')['Metadata'] == {'mine': 'yes'}
for name in files:
    address = s3.generate_presigned_url('get_object', {'Bucket': 'demo', 'Key': name})
    assert urllib.request.urlopen(address).read() == pathlib.Path(name).read_bytes(), name

# Signature version 2, with which plain boto3 presigns.
exec(pathlib.Path('config').read_text().replace("'s3v4'", "'s3'"))
def status(address, **request):
    try:
        return urllib.request.urlopen(urllib.request.Request(address, **request)).status
    except urllib.error.HTTPError as error:
        return error.code
target = {'Bucket': 'demo', 'Key': 'a b+\u00e4'}
put = s3.generate_presigned_url('put_object', dict(target, ContentType='text/x-tea', Metadata={'mine': 'yes'}))
upload = dict(method='PUT', data=b'tea', headers={'Content-Type': 'text/x-tea'})
assert 'AWSAccessKeyId=' in put and status(put, **upload) == 200
for added in '&x-amz-copy-source=demo/tree/big', '&tagging':
    assert status(put + added, **upload) == 403, added
assert status(put, method='DELETE') == 403
get = s3.generate_presigned_url('get_object', dict(target, ResponseContentDisposition='attachment; filename="a b"'))
assert urllib.request.urlopen(get).headers['x-amz-meta-mine'] == 'yes'
assert status(get + '&attributes') == 403
attributes = s3.generate_presigned_url('get_object_attributes', dict(target, ObjectAttributes=['ETag', 'ObjectSize']))
assert b'<ObjectSize>3<' in urllib.request.urlopen(attributes).read()
assert status(s3.generate_presigned_url('get_object', target, ExpiresIn=-5)) == 403
assert status(s3.generate_presigned_url('list_objects', {'Bucket': 'demo'})) == 200
form = s3.generate_presigned_post('demo', 'posted')
for changes, expected in ({}, 204), ({'key': 'other'}, 403), ({'signature': 'AAAA'}, 403):
    body, kind = urllib3.encode_multipart_formdata({**form['fields'], **changes, 'file': ('f', b'tea')})
    assert status(form['url'], data=body, headers={'Content-Type': kind}) == expected, changes
END
python3 script.py
