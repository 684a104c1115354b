package admission

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"iter"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/procedure/worklist"
	"gongzhi/internal/slicex"
)

// records is what the intake reads of a district.
type records struct {
	procedure.Reads
	cases  []procedure.Filed // oldest first
	events []procedure.Event // of every case
	items  []procedure.ListItem
	merged map[string]string // the successor of a community
}

func (records) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return calendar.Official(), nil
}

func (records) Holders(_ context.Context, q procedure.HolderQuery) ([]procedure.Holder, error) {
	return slicex.Map(q.Communities, func(code string) procedure.Holder {
		return procedure.Holder{UnitName: code}
	}), nil
}

func (records) UnitsAt(context.Context, string, procedure.Level) ([]string, error) {
	return district().Communities, nil
}

func (records) UnitNames(_ context.Context, codes ...string) ([]string, error) {
	return slicex.Map(codes, func(code string) string { return "单位" + code }), nil
}

func (r records) Successors(_ context.Context, codes ...string) ([]string, error) {
	return slicex.Map(codes, func(code string) string { return cmp.Or(r.merged[code], code) }), nil
}

func (r records) CurrentList(context.Context, string) (procedure.List, error) {
	return procedure.List{IsImported: true, Items: r.items}, nil
}

func (r records) Filed(_ context.Context, number string) (*procedure.Filed, error) {
	i := slices.IndexFunc(r.cases, func(c procedure.Filed) bool { return c.Number == number })
	if i < 0 {
		return nil, nil
	}
	return &r.cases[i], nil
}

func (r records) Concerning(context.Context, string, ...procedure.Kind) ([]procedure.Filed, error) {
	return r.cases, nil
}

func (r records) Events(context.Context, string, int64, int) ([]procedure.Event, error) {
	return r.events, nil
}

func (r records) RunningTitled(
	_ context.Context, _ string, _ procedure.Kind, match func(string) bool,
) iter.Seq2[procedure.Filed, error] {
	return r.titled(match, procedure.Running, procedure.Executing)
}

func (r records) RejectedTitled(
	_ context.Context, _ string, _ procedure.Kind, match func(string) bool,
) iter.Seq2[procedure.Filed, error] {
	return r.titled(match, procedure.Rejected)
}

func (r records) titled(match func(string) bool, states ...procedure.CaseState) iter.Seq2[procedure.Filed, error] {
	return func(yield func(procedure.Filed, error) bool) {
		for _, c := range slices.Backward(r.cases) {
			form, _ := Parse(c.Form)
			if slices.Contains(states, c.State) && match(form.Title) && !yield(c, nil) {
				return
			}
		}
	}
}

func encode(value any) json.RawMessage {
	raw, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return raw
}

// without returns the JSON of a form that lacks one field.
func without(t *testing.T, f Form, field string) []byte {
	t.Helper()
	var fields map[string]json.RawMessage
	require.NoError(t, json.Unmarshal(encode(f), &fields))
	delete(fields, field)
	return encode(fields)
}

func event(kind procedure.EventType, payload any) procedure.Event {
	return procedure.NewEvent(kind, time.Time{}, procedure.SystemEngine, "", payload)
}

func clerk() procedure.Filer { return procedure.Filer{Actor: procedure.Actor{Unit: "CG"}} }

// filed returns a case of the clerk's department.
func filed(number string, state procedure.CaseState, f Form) procedure.Filed {
	return procedure.Filed{Number: number, Kind: Kind, Unit: "CG", UnitName: "区城管局", State: state, Form: encode(f)}
}

func (r records) check(t *testing.T, form []byte, who procedure.Filer) hook.Check {
	t.Helper()
	check, err := Intake(r).Check(t.Context(), form, who, day(today).Start())
	require.NoError(t, err)
	return check
}

func TestTheTimetableCountsTheDecisionFromTheAcceptanceAndFundsBeforeTheStart(t *testing.T) {
	t.Parallel()
	form := changed(func(f *Form) { f.Communities = []string{"0101", "0301"} })
	check := records{}.check(t, encode(form), clerk())
	require.Equal(t, []string{
		"formal-review 2026-11-05", "street-hearing 2026-11-12", "community-hearing 2026-11-12",
		"joint-review 2026-11-23", "decision 2026-11-26", "publication 2026-12-03", "funding 2026-12-14",
	}, slicex.Map(check.Plan, func(s schedule.PlanStep) string { return s.Stage + " " + s.DueDay }))
	require.Equal(t, []string{"0101"}, check.Plan[2].Who, "an unknown community is not heard")
	require.Equal(t, &hook.Money{PerCommunityFen: 1200_00, TotalFen: 2400_00}, check.Money)
	require.Nil(t, check.Derived)
	require.Empty(t, records{}.check(t, without(t, form, "start"), clerk()).Plan[6].DueDay)
}

const fundsRequired = "block form.required fen 请填写每社区经费，无经费的填 0"

func TestOmittedFundsAreRefused(t *testing.T) {
	t.Parallel()
	unfunded := changed(func(f *Form) { f.Fen = 0 })
	require.Equal(t, []string{"admission.unfunded"}, codes(records{}.check(t, encode(unfunded), clerk()).Findings))
	require.Contains(t, objections(records{}.check(t, without(t, unfunded, "fen"), clerk()).Findings), fundsRequired)
}

func TestASupplementCountsFromItsFilingAndDoesNotResembleItself(t *testing.T) {
	t.Parallel()
	form := changed(func(f *Form) { f.Start = day("2026-12-07") })
	r := records{cases: []procedure.Filed{filed("ZR-1", procedure.Running, form)}}
	who := clerk()
	require.Equal(t, []string{"admission.short_lead", "admission.running"},
		codes(r.check(t, encode(form), who).Findings))
	who.Case, who.Filed = "ZR-1", day("2026-10-26").Start()
	require.Empty(t, codes(r.check(t, encode(form), who).Findings))
}

func TestAListedAdmissionBindsOnlyItsCommunities(t *testing.T) {
	t.Parallel()
	r := records{
		cases: []procedure.Filed{
			filed("ZR-1", procedure.Completed, changed(func(f *Form) { f.Communities = []string{"0101"} })),
		},
		items: []procedure.ListItem{{No: "3", Title: application().Title, Kind: "assist", Case: "ZR-1"}},
	}
	check := r.check(t, encode(application()), clerk())
	require.Equal(t, []string{"admission.other_communities"}, codes(check.Findings))
	require.Len(t, check.Hits, 1)

	check, err := Intake(r).Check(procedure.Past{Case: "ZR-1"}.Context(t.Context()), encode(application()), clerk(),
		day(today).Start())
	require.NoError(t, err)
	require.Empty(t, check.Hits, "a correction of that case does not meet its own item")
}

func TestOnlyAnAdmissionOfTheOwnUnitIsRenewed(t *testing.T) {
	t.Parallel()
	own := filed("ZR-1", procedure.Completed, application())
	foreign, vote := own, own
	foreign.Number, foreign.Unit = "ZR-2", "MZ"
	vote.Number, vote.Kind = "BJ-1", "consent"
	r := records{cases: []procedure.Filed{own, foreign, vote}}
	for number, isKnown := range map[string]bool{"ZR-1": true, "ZR-2": false, "BJ-1": false, "ZR-9": false} {
		found := r.check(t, encode(changed(func(f *Form) { f.Renews = number })), clerk()).Findings
		require.Equal(t, !isKnown, slices.Contains(codes(found), "admission.renews_unknown"), number)
	}
}

func TestAlikeCasesAreOpenOnesForTheSameWorkExceptRenewals(t *testing.T) {
	t.Parallel()
	r := records{
		cases: []procedure.Filed{
			filed("renewed", procedure.Executing, application()),
			filed("own", procedure.Running, changed(func(f *Form) { f.Renews = "renewed" })),
			filed("renewal", procedure.Running, changed(func(f *Form) { f.Renews = "own" })),
			filed("elsewhere", procedure.Running, changed(func(f *Form) { f.Communities = []string{"0201"} })),
			filed("same", procedure.Executing, application()),
		},
	}
	alike, err := Intake(r).Alike(t.Context(), "own")
	require.NoError(t, err)
	require.Equal(t, []hook.AlikeCase{{Number: "same", UnitName: "区城管局", State: procedure.Executing}}, alike)

	for n := range 21 {
		r.cases = append(r.cases, filed(fmt.Sprint(n), procedure.Running, application()))
	}
	alike, err = Intake(r).Alike(t.Context(), "own")
	require.NoError(t, err)
	require.Len(t, alike, 20)
}

func TestThePreviewOfTheListHasTheConditionsUntilTheWorkIsListed(t *testing.T) {
	t.Parallel()
	r := records{
		cases: []procedure.Filed{
			filed("ZR-1", procedure.Running, application()),
			filed("ZR-2", procedure.Executing, application()),
		},
	}
	preview := func(number string) worklist.ListPreview {
		view, err := Intake(r).Publishes(t.Context(), number, day("2026-11-10"))
		require.NoError(t, err)
		return view
	}
	require.Empty(t, preview("ZR-2").Changes)
	require.Empty(t, preview("ZR-9").Changes)
	require.Contains(t, preview("ZR-1").Text, "。准入：协助燃气安全入户宣传。")

	r.events = []procedure.Event{answered("a", 1, procedure.AgreeIf, "只在工作日")}
	want := procedure.ListItem{
		Title:       "协助燃气安全入户宣传",
		Kind:        "assist",
		Department:  "单位CG",
		Part:        "带路并发放告知书",
		Basis:       "燃气管理条例",
		Start:       "2026-12-14",
		ValidUntil:  "2026-12-31",
		Case:        "ZR-1",
		Conditions:  "只在工作日\n每社区工作量 5 人·天",
		Communities: []string{"单位0101", "单位0102"},
	}
	require.Equal(t, []worklist.ItemChange{{Op: "add", New: &want}}, preview("ZR-1").Changes)
	require.Contains(t, preview("ZR-1").Text, "。附条件准入：协助燃气安全入户宣传。")

	work, err := Intake(r).ListEntry(encode(application()), r.events, func(codes []string) ([]string, error) {
		return r.UnitNames(t.Context(), codes...)
	})
	require.NoError(t, err)
	require.Equal(t, want, work.ApplyTo(application().Facts("单位CG").Item("ZR-1")), "the list gets what was previewed")
	require.Empty(t, Facts{}.Item("ZR-3").ValidUntil, "long-term work")
}

func TestWorkWhoseLastDayIsPastIsNotAdmittedUnchanged(t *testing.T) {
	t.Parallel()
	r := records{
		cases: []procedure.Filed{
			filed("temporary", procedure.Running, application()),
			filed("emergency", procedure.Running, emergencyOn(today)),
			filed("long-term", procedure.Running, changed(func(f *Form) { f.Term, f.End = LongTerm, calendar.Date{} })),
		},
	}

	refused := func(number string, stage procedure.Stage, on string) map[procedure.Answer]*procedure.Error {
		answers, err := Intake(r).RefusedAnswers(t.Context(), number, stage.Name, day(on).Start())
		require.NoError(t, err)
		return answers
	}
	require.Equal(t,
		map[procedure.Answer]*procedure.Error{
			procedure.Agree: procedure.Conflictf("admission.expired",
				"申请的结束日期2026年12月31日（周四）已过，无法按原申请准入。仍需开展的，请选择「附条件准入」并重新确定起止日期；不再开展的，请选择「不予准入」。"+
					"会议在结束前已准入的，由准入办按会议日期登记。"),
		},
		refused("temporary", Decision, "2027-01-01"),
	)
	require.Empty(t, refused("temporary", Decision, "2026-12-31"))
	require.Empty(t, refused("temporary", JointReview, "2027-01-01"))
	require.Empty(t, refused("long-term", Decision, "2027-01-01"))
	require.Empty(t, refused("emergency", Decision, "2027-01-01"))
}

func TestAnExitIsProposedOnlyForTemporaryWork(t *testing.T) {
	t.Parallel()
	f := application()
	propose := func() any { return records{}.check(t, encode(f), clerk()).Proposed["exit"] }
	require.Equal(t, "到结束日期自动退出", propose())
	f.Term = LongTerm
	require.Nil(t, propose())
	f.Exit = "到结束日期自动退出"
	require.Equal(t, "", propose(), "the proposal is taken back")
}

func TestThePreviewOfALatePublicationStartsToday(t *testing.T) {
	t.Parallel()
	r := records{cases: []procedure.Filed{filed("ZR-1", procedure.Running, application())}}

	view, err := Intake(r).Publishes(t.Context(), "ZR-1", day("2026-12-16"))

	require.NoError(t, err)
	require.Equal(t, "2026-12-16", view.Changes[0].New.Start)
}
