cat config - >script.py <<'END'
import pathlib, urllib.request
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
END
python3 script.py
