package api

import "gongzhi/server/servertest"

func connectionSamples() map[string]sample {
	registered := (*servertest.World).Connects
	return map[string]sample{
		"connections":      {path: "/connections", by: "admin"},
		"createConnection": {path: "/connections", by: "admin", body: `{"name":"热线","url":"https://in.example.cn/"}`},
		"saveConnection": {
			path:    "/connections/k1",
			by:      "admin",
			body:    `{"revision":1,"url":"https://in.example.cn/"}`,
			prepare: registered,
		},
		"deleteConnection": {path: "/connections/k1", by: "admin", status: 204, prepare: registered},
		"tryConnection":    {path: "/connections/k1/trial", by: "admin", prepare: registered},
	}
}
