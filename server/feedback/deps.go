// Package feedback has the routes of complaints and suggestions (投诉建议). Every signed-in user may write one, to the
// administrators or to those who oversee them, and gets one answer.
package feedback

import (
	"context"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/access/policy"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/clock"
	"gongzhi/internal/jobs"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

// Deps are the dependencies of the Service.
type Deps struct {
	Access *access.Directory
	Store  Store
	// KeepDays is how long feedback is kept once it is closed; 0: for ever.
	KeepDays int
	Clock    clock.Clock
}

// Store keeps feedback. Its writes queue the messages and append to the audit log in the same transaction.
type Store interface {
	Feedback(ctx context.Context, f record.FeedbackFilter) (record.Page[record.Feedback], error)
	CountFeedback(ctx context.Context, f record.FeedbackFilter) (int64, error)
	AddFeedback(ctx context.Context, f record.Feedback, limits record.FeedbackLimits, tell []notify.Message) error
	AnswerFeedback(ctx context.Context, id, answer, by string, at time.Time, tell []notify.Message) error
	WithdrawFeedback(ctx context.Context, id string, at time.Time) error
	WaitingFeedback(ctx context.Context) ([]record.Feedback, error)
	EraseFeedback(ctx context.Context, before, now time.Time) error
	// Users finds accounts.
	Users(ctx context.Context, f record.UserFilter) ([]record.User, error)
}

// Service holds the handlers.
type Service struct{ Deps }

// New returns the service.
func New(d Deps) *Service { return &Service{Deps: d} }

// Module returns what the service adds to the program.
func (s *Service) Module() module.Module {
	answers := policy.Policy{
		Who:    policy.InRole,
		Roles:  []procedure.Role{procedure.Admin, procedure.Supervision, procedure.Auditor},
		Object: policy.Visible,
	}

	sweep := jobs.Job{Name: "feedback", Title: "删除到期的投诉建议", Every: sweepEvery, AtStart: true, Run: s.Sweep}
	schemas := rest.Schemas{Aliases: []rest.Alias{rest.EnumOf[record.FeedbackDesk]()}}
	duties := []awaited.DutySource{{Roles: answers.Roles, List: s.listDuties}}

	return module.Module{
		Name:    "feedback",
		Duties:  duties,
		Schemas: schemas,
		Jobs:    []jobs.Job{sweep},
		Routes: []rest.Route{
			rest.Get("/me/feedback", "ownFeedback", access.Owns, "我的投诉建议", rest.Bind(s.listOwn)),
			rest.Get("/me/feedback/desks", "feedbackDesks", access.Owns, "投诉建议的受理方", rest.Bind(s.listDesks)),
			rest.Post("/me/feedback", "writeFeedback", access.Owns, "提交投诉建议", rest.Once(s.createFeedback)).
				Creating().
				Described("无人可答复时返回 409 feedback.nobody；24 小时内超过 5 条返回 409 feedback.daily；同一受理方已有 10 条未答复返回 409 feedback.waiting。"),
			rest.Delete("/me/feedback/{id}", "withdrawFeedback", access.Owns, "撤回投诉建议",
				rest.Once(s.withdrawFeedback)).
				Described("仅限尚未答复的投诉建议，撤回后内容随即删除。"),
			rest.Get("/feedback", "receivedFeedback", answers, "收到的投诉建议", rest.Bind(s.listReceived)).
				Described("不含本人提交或要求本人回避的投诉建议。待答复的按等待时长降序排列。"),
			rest.Get("/feedback/count", "feedbackCount", answers, "待答复的投诉建议数量",
				rest.Bind(s.countUnansweredReceived)),
			rest.Post("/feedback/{id}/answer", "answerFeedback", answers, "答复投诉建议", rest.Once(s.answerFeedback)).
				Described("仅可答复一次，不可修改（409 feedback.closed）。"),
		},
	}
}
