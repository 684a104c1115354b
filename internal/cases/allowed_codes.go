package cases

import (
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// A program names an answer, a stage or a procedure by its code, where the console offers a list. So the refusal of a
// code lists the allowed codes.

// Choice is a code that a request may send, with its title.
type Choice struct{ Code, Title string }

// WithChoices returns a copy of refusal whose message ends with the choices, or refusal itself if there are none.
func WithChoices(refusal *procedure.Error, choices []Choice) *procedure.Error {
	var listed []string
	for _, choice := range choices {
		if text := choice.Code + "（" + choice.Title + "）"; !slices.Contains(listed, text) {
			listed = append(listed, text)
		}
	}
	if len(listed) == 0 {
		return refusal
	}

	longer := *refusal
	longer.Message = procedure.FullStop(refusal.Message) + "可用代码：" + strings.Join(listed, "、") + "。"
	return &longer
}

// withOfferedChoices adds to the refusal of a code in an action the codes that the offered actions take instead. It
// returns any other error unchanged. offered is called only for such a refusal.
func withOfferedChoices(err error, offered func() []Action) error {
	refusal := procedure.AsError(err)
	if refusal == nil || choicesByRefusal[refusal.Code] == nil {
		return err
	}

	var choices []Choice
	for _, action := range offered() {
		if action.Allowed {
			choices = append(choices, choicesByRefusal[refusal.Code](action.ActionView)...)
		}
	}
	return WithChoices(refusal, choices)
}

// choicesByRefusal has, for each refusal of a code in an action, the codes that one offered action takes in its place.
var choicesByRefusal = map[string]func(ActionView) []Choice{
	"answer.unknown": func(action ActionView) []Choice {
		if action.Action != procedure.ActAnswer {
			return nil
		}
		return []Choice{{string(action.Answer), action.Label}}
	},
	"amend.unknown": func(action ActionView) []Choice {
		if action.Action != procedure.ActAmend {
			return nil
		}
		return []Choice{{action.Stage, action.Label}}
	},
	"return.stage": func(action ActionView) []Choice {
		return slicex.Map(action.Needs.ReturnTo, func(to StageRef) Choice { return Choice{to.Stage, to.Title} })
	},
	"return.mode": func(ActionView) []Choice {
		return []Choice{{string(procedure.Rerun), "逐级重审"}, {string(procedure.Straight), "直达本环节"}}
	},
	"ground.choice": func(action ActionView) []Choice {
		return slicex.Map(action.Needs.Ground, func(g Ground) Choice { return Choice{g.Ground, g.Title} })
	},
	"notice.choice": func(action ActionView) []Choice {
		return slicex.Map(action.Needs.Notice, func(n NoticeRef) Choice { return Choice{n.Notice, n.Title} })
	},
	"signer.choice": func(action ActionView) []Choice {
		return slicex.Map(action.Needs.Removable, func(t TaskRef) Choice { return Choice{t.Task, t.Title} })
	},
}

// UnknownKindError returns ErrNoProcedure with the procedures that who may start.
func (s *Service) UnknownKindError(who *access.Principal) error {
	var choices []Choice
	for _, p := range s.Catalog() {
		if _, refusal := Starters(who, p, p.CanBeStartedBy); refusal == nil {
			choices = append(choices, Choice{string(p.Kind), p.Name})
		}
	}
	return WithChoices(ErrNoProcedure, choices)
}

// withUnknownChoices returns an intake's findings together with unknown, the findings about texts that are none of
// their field's choices. Where the intake refuses the same field, or the table that has it, its code stays, because
// programs rely on it, and its message lists the choices.
func withUnknownChoices(findings, unknown []procedure.Finding) []procedure.Finding {
	findings = slices.Clone(findings)
	for _, choice := range unknown {
		i := slices.IndexFunc(findings, func(f procedure.Finding) bool {
			return IsBlocking(f) && (f.Field == choice.Field || strings.HasPrefix(choice.Field, f.Field+"."))
		})
		switch {
		case i < 0:
			findings = append(findings, choice)
		case findings[i].Field == choice.Field:
			findings[i].Message = choice.Message
		default:
			findings[i].Message = procedure.FullStop(findings[i].Message) + choice.Message
		}
	}
	return findings
}

// refusalWithUnknownChoices is withUnknownChoices for an intake that has returned an error instead of findings.
func refusalWithUnknownChoices(err error, unknown []procedure.Finding) error {
	refusal := procedure.AsError(err)
	if refusal == nil || len(unknown) == 0 {
		return err
	}

	longer := *refusal
	for _, choice := range unknown {
		longer.Message = procedure.FullStop(longer.Message) + choice.Message
	}
	return &longer
}
