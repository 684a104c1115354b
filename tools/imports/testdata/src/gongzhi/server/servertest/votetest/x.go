package votetest

import _ "gongzhi/procedure/consent"

import _ "gongzhi/server/servertest"
