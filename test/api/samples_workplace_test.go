package api

import (
	"context"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/server/auth"
	"gongzhi/server/servertest"
	"gongzhi/test/workplacetest"
)

// anyCode takes every authorisation code for the clerk's, because a sample's body is fixed.
type anyCode struct{ auth.WorkplaceApp }

func (anyCode) Identify(context.Context, string) (string, error) { return "SunYi", nil }

func workplaceSamples() map[string]sample {
	connect := func(w *servertest.World) {
		w.Vendor(workplacetest.DingTalk)
		w.App.Auth.Workplace = anyCode{w.App.Auth.Workplace}
		require.NoError(w.T, w.ChangeContact(w.T.Context(), "clerk", record.ContactChange{Workplace: new("SunYi")}))
	}
	return map[string]sample{
		"beginWorkplace": {path: "/workplace/attempts", prepare: connect},
		"finishWorkplace": {
			path:    "/workplace/session",
			body:    `{"secret":"s","state":"","grant":"code"}`,
			prepare: connect,
		},
		"workplace":     {path: "/workplace", by: "operator"},
		"readDirectory": {path: "/workplace/directory", by: "admin", body: `{"pending":[]}`, prepare: connect},
		"directoryTable": {
			path:    "/workplace/staff",
			by:      "admin",
			roll:    map[string]string{},
			file:    "[]",
			prepare: connect,
		},
	}
}
