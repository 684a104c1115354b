package ballot

import (
	_ "gongzhi/internal/procedure"
	_ "gongzhi/server" // want `internal/polls/ballot must not import gongzhi/server`
)

type Box struct{}

func (*Box) Close() {}
