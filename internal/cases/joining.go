package cases

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
)

// When several cases report the same problem, a later one can be joined to an earlier one (并案), which is then
// handled for both. This file finds the earlier cases that may be duplicates.

// DuplicateCase is an earlier case that a case can be joined to (并案).
type DuplicateCase struct {
	Number    string    `json:"number"`
	Title     string    `json:"title"`
	StartedAt time.Time `json:"started_at"`
	Joined    int       `json:"joined" doc:"the number of cases that are joined to this one"`
	Likely    bool      `json:"likely" doc:"whether the titles are much alike"`
}

// Product defaults [D]: how many cases are offered, and from which similarity of the titles, in percent,
// one is pointed out.
const (
	maxDuplicates       = 20
	minLikelySimilarity = 50
)

// Duplicates lists up to maxDuplicates earlier cases to which a task's case can be joined (并案), the most similar
// title first. It returns nil unless the user holds the task, and the task is open and has an answer that joins.
func (s *Service) Duplicates(ctx context.Context, task string) ([]DuplicateCase, error) {
	loaded, t, err := s.LoadTask(ctx, task)
	if err != nil || !t.Unfinished() || !loaded.HoldsTask(t) ||
		!slices.ContainsFunc(t.Answers(), func(o procedure.Option) bool { return o.Joins }) {
		return nil, err
	}

	own, err := s.classifyCase(ctx, loaded.Case)
	if err != nil {
		return nil, err
	}

	filter := record.CaseFilter{
		Kind:  loaded.Case.Kind,
		Open:  new(true),
		Area:  own.Community,
		Sort:  "started",
		Limit: 200,
	}

	open, err := record.ReadAll(func(after string) (record.Page[record.Case], error) {
		filter.After = after
		return s.Lists.Cases(ctx, loaded.Who.Scope, filter)
	})
	if err != nil {
		return nil, err
	}

	scores := map[string]int{}
	for _, c := range open {
		scores[c.Number] = similarity(loaded.Case.Title, c.Title)
	}
	open = slices.DeleteFunc(open, func(c record.Case) bool {
		return c.Unreadable || c.JoinedTo != "" || !isFiledBefore(c, loaded.Case)
	})

	slices.SortFunc(open, func(a, b record.Case) int {
		return cmp.Or(
			scores[b.Number]-scores[a.Number],
			a.StartedAt.Compare(b.StartedAt),
			strings.Compare(a.Number, b.Number),
		)
	})

	var found []DuplicateCase
	for _, c := range open {
		switch err := s.checkLeadCase(ctx, loaded, own, c.Number); {
		case err == nil:
			found = append(found, DuplicateCase{
				Number:    c.Number,
				Title:     c.Title,
				StartedAt: c.StartedAt,
				Joined:    len(c.Joined),
				Likely:    scores[c.Number] >= minLikelySimilarity,
			})
		case procedure.AsError(err) == nil:
			return nil, err
		}
		if len(found) == maxDuplicates {
			break
		}
	}

	return found, nil
}

// similarity is the Dice coefficient of the character pairs of two texts, in percent.
func similarity(a, b string) int {
	pairs := func(text string) map[[2]rune]bool {
		set, runes := map[[2]rune]bool{}, []rune(strings.Join(strings.Fields(text), ""))
		for i := 1; i < len(runes); i++ {
			set[[2]rune{runes[i-1], runes[i]}] = true
		}
		return set
	}

	ours := pairs(a)
	theirs := pairs(b)
	shared := 0
	for pair := range ours {
		if theirs[pair] {
			shared++
		}
	}

	return 200 * shared / max(1, len(ours)+len(theirs))
}

// isFiledBefore reports whether a was filed before b; the numbers break a tie. A case joins only an earlier one, so no
// two can wait for each other.
func isFiledBefore(a, b record.Case) bool {
	return cmp.Or(a.StartedAt.Compare(b.StartedAt), strings.Compare(a.Number, b.Number)) < 0
}

func (s *Service) loadDefinition(ctx context.Context, c record.Case) (*flow.Definition, error) {
	published, err := s.Definitions.Published(ctx, c.Kind, c.Version)
	if published == nil {
		return nil, cmp.Or[error](err, ErrNoProcedure)
	}
	return published.Definition, nil
}

// classifyCase returns how a case's definition classifies its form: the community, and whether it is
// urgent or a complaint.
func (s *Service) classifyCase(ctx context.Context, c record.Case) (flow.Class, error) {
	d, err := s.loadDefinition(ctx, c)
	if err != nil {
		return flow.Class{}, err
	}
	form, err := s.Reader.CaseForm(ctx, c.Number)
	return d.Classify(form), err
}

// checkJoin validates lead, the number of the case to join (并案): an answer o that joins needs a valid one, and
// any other needs "".
func (s *Service) checkJoin(ctx context.Context, loaded Loaded, o Action, lead string) error {
	switch {
	case !o.Needs.Join && lead == "":
		return nil
	case !o.Needs.Join:
		return procedure.Invalidf("join.unexpected", "仅并案时需选择其他办件。")
	case lead == "":
		return procedure.Invalidf("join.choice", "请选择要并入的办件。")
	}
	own, err := s.classifyCase(ctx, loaded.Case)
	if err != nil {
		return err
	}
	return s.checkLeadCase(ctx, loaded, own, lead)
}

// checkLeadCase returns why the case, whose class is own, cannot be joined to the case with the given number, or nil.
func (s *Service) checkLeadCase(ctx context.Context, loaded Loaded, own flow.Class, number string) error {
	desk, err := s.Reader.CaseDesk(ctx, loaded.Who.Scope, number)
	if err != nil && procedure.AsError(err) == nil {
		return err
	}

	lead := desk.Case
	asksResident := func(t record.Task) bool {
		return t.Unfinished() && slices.ContainsFunc(t.Options, procedure.Option.IsCallBack)
	}
	switch {
	case err != nil || lead.Kind != loaded.Case.Kind:
		return procedure.Invalidf("join.choice", "您可查看的「%s」中未找到该办件，请重新选择。", loaded.Proc.Name)
	case !isFiledBefore(lead, loaded.Case):
		return procedure.Invalidf("join.later", "仅可并入登记在先的办件。请打开登记在后的办件，将其并入本件。")
	case !lead.State.Open() || slices.ContainsFunc(desk.Tasks, asksResident):
		return procedure.Conflictf("join.answered", "%s 已答复居民或已结束，本件请单独办理。", number)
	case lead.JoinedTo != "":
		return procedure.Conflictf("join.joined", "%s 已并入 %s，请改选后者。", number, lead.JoinedTo)
	}

	d, err := s.loadDefinition(ctx, lead)
	if err != nil {
		return err
	}

	theirs, err := s.classifyCase(ctx, lead)
	switch {
	case err != nil:
		return err
	case !d.Joins():
		return procedure.Conflictf("join.version", "%s 按旧版流程办理，不支持并案，本件请单独办理。", number)
	case own.Discreet || theirs.Discreet:
		return procedure.Conflictf("join.complaint", "投诉须逐件办理，不得并案。")
	case own.Community != theirs.Community:
		return procedure.Conflictf("join.community", "%s 属于其他社区。社区选择有误的，请先更正。", number)
	case own.Urgent && !theirs.Urgent:
		return procedure.Conflictf("join.urgent",
			"本件为紧急件，不得并入非紧急件 %s。请单独办理，或先更正该办件的类别。", number)
	}

	return nil
}

// separateActions returns a list with the one action that separates a joined case (并案), or nil unless the case is
// open and joined. The action is refused except for past and present holders of the case's tasks, the post that may
// pause its clocks, and operators.
func (loaded Loaded) separateActions() []Action {
	if loaded.Case.JoinedTo == "" || !loaded.Case.State.Open() {
		return nil
	}
	o := loaded.caseAction(procedure.ActSeparate, Needs{Opinion: true}, "下一步：本件返回并案前的环节，单独办理。")
	if !slices.ContainsFunc(loaded.Tasks, loaded.HoldsTask) &&
		!loaded.Who.Has(procedure.Operator, cmp.Or(loaded.Proc.Pauses, procedure.Operator)) {
		o = o.withRefusal(procedure.Errorf(procedure.Forbidden, "join.not_handler",
			"仅本件的经办岗位和%s可撤销并案。", cmp.Or(loaded.Proc.Pauses, procedure.Operator).Title()))
	}
	return []Action{o}
}
