package admission

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Work may be admitted without money. This file adapts the stages to such work, so that nobody has to say that money
// was paid or has arrived.

// The titles of Funding and Handover for work without money.
const (
	fundingWithoutMoney  = "交办任务"
	handoverWithoutMoney = "接收任务"
)

// SkipsPayment reports whether the work goes to the communities without the stage Funding.
func (f Facts) SkipsPayment() bool { return f.NoMoney && !f.Has(AsksToPayNothing) }

// WithoutMoney rewords the stage Funding or Handover for work that comes without money. It keeps their answers.
func WithoutMoney(s procedure.Stage) procedure.Stage {
	s.Basis = procedure.Basis{Text: "系统默认：无经费的事项，社区接收后开始", Tag: rules.Default}
	labels := map[procedure.Answer]string{
		procedure.Paid:     "通知社区接收",
		procedure.Received: "接收任务",
		procedure.Missing:  "不接收",
	}

	_, isOver := s.Option(NotBegun)
	switch {
	case s.Name == Funding.Name:
		s.Title, s.Does = fundingWithoutMoney, "通知社区接收任务（本事项无经费）"
	case isOver:
		s.Title, s.Does = "确认先行工作", "确认是否开展了先行工作（本事项无经费）"
		labels[procedure.Received], labels[NotBegun] = "已开展", "未开展"
	default:
		s.Title, s.Does = handoverWithoutMoney, "接收任务（本事项无经费）"
		s.Undated = "法律未规定期限；请在事项开始前答复"
	}

	for i, o := range s.Options {
		if label, isReworded := labels[o.Answer]; isReworded {
			o.Label = label
			o.Said = label
			o.After = ""
			o.Attachment = false
			s.Options[i] = o
		}
	}
	return s
}

// WithoutPayment edits the stage Publication or Handover for a case that skips the payment, so that no answer leads to
// it.
func WithoutPayment(s procedure.Stage) procedure.Stage {
	s.Options = slices.DeleteFunc(s.Options, func(o procedure.Option) bool { return o.Answer == procedure.Missing })
	if s.Name == Publication.Name {
		s.Options[0].Then = []string{Handover.Name}
	}
	return s
}
