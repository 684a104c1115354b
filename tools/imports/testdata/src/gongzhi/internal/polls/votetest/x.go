package votetest

import _ "gongzhi/internal/polls/consent"

import _ "gongzhi/server/servertest"
