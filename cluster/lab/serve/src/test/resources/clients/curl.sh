send() { sh -c "$(cat config)$1 -fsS"; }
send 'demo -X PUT'
send 'demo/big -T tree/big'
send 'demo/note -X PUT --data-binary hello'
send demo/big | cmp - tree/big
[ "$(send demo/note)" = hello ]
