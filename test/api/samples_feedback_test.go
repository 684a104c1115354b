package api

import (
	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

func feedbackSamples() map[string]sample {
	written := func(w *servertest.World) {
		f := record.Feedback{
			ID:   "fb1",
			Kind: "complaint",
			Desk: record.DeskAdmin,
			Unit: "XW-TJ",
			User: "clerk",
			Text: "太慢",
			At:   w.Now,
		}
		require.NoError(w.T, w.AddFeedback(w.T.Context(), f, record.FeedbackLimits{PerDay: 1, Waiting: 1}, nil))
	}
	return map[string]sample{
		"ownFeedback":   {path: "/me/feedback", by: "clerk"},
		"feedbackDesks": {path: "/me/feedback/desks", by: "clerk"},
		"writeFeedback": {
			path:   "/me/feedback",
			by:     "clerk",
			body:   `{"kind":"complaint","desk":"oversight","text":"太慢"}`,
			status: 201,
		},
		"withdrawFeedback": {path: "/me/feedback/fb1", by: "clerk", status: 204, prepare: written},
		"receivedFeedback": {path: "/feedback", by: "admin"},
		"feedbackCount":    {path: "/feedback/count", by: "admin"},
		"answerFeedback": {
			path:    "/feedback/fb1/answer",
			by:      "admin",
			body:    `{"text":"已经改了"}`,
			status:  204,
			prepare: written,
		},
	}
}
