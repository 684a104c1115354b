package server

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/bidding"
	"gongzhi/internal/contracts"
	"gongzhi/internal/electorate"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// TestWhatIsNotThere: the refusal names the cause. TestAccess has for each of these routes a request that passes.
func TestWhatIsNotThere(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.stock()
	proven(w)
	const get, post = http.MethodGet, http.MethodPost
	for _, c := range []struct {
		by, method, path string
		body             any
		status           int
		code             string
	}{
		{"street", post, "/copies/XW-ZR-2026-014.99/read", nil, 404, "not_found"},
		{"clerk", get, "/procedures/wedding", nil, 404, "procedure.not_found"},
		{"clerk", post, "/cases", `{"kind":"wedding","form":{}}`, 404, "procedure.not_found"},
		{"clerk", get, "/cases/XW-ZR-2026-014/days", nil, 404, "case.unplanned"},
		{"auditor", get, "/elections/XW-ZR-2026-014/trial?day=2026-12-06", nil, 404, "election.none"},
		{"auditor", get, "/elections/XW-ZR-2026-014/roll", nil, 404, electorate.CodeNone},
		{"street", get, "/suppliers/SUPPLIER/mandates/FORMER", nil, 404, bidding.CodeMandate},
	} {
		refusedWith(t, w.as(c.by).do(c.method, c.path, c.body), c.status, c.code)
	}
	download := func(id string) string {
		return refusedWith(t, w.as("member").do(get, "/attachments/"+id, nil), 404, "attachment.not_found").Detail
	}
	require.Equal(t, download("f1"), download("f404"), "somebody else's looks like none")
	w.uploaded(attachment("f7", "office"))
	use := func(id string) string {
		r := w.as("clerk").do(post, "/cases", `{"kind":"admission","form":{"title":"摸底"},"files":["`+id+`"]}`)
		return refusedWith(t, r, 422, "attachment.unknown").Detail
	}
	require.Equal(t, use("f7"), use("f404"))
	r := w.as("admin").do(post, "/units", `{"code":"0199","name":"新社区","level":"community","parent":"XW-99"}`)
	require.Contains(t, refusedWith(t, r, 422, "unit.parent").Detail, "不存在")
}

func TestNothingToJumpTo(t *testing.T) {
	t.Parallel()
	refusedWith(t, newVoting(t).as("clerk").do(http.MethodPost, "/clock/jump", `{"to":"next"}`), 409, "clock.nothing")
}

func TestWhyNobodyStartsIt(t *testing.T) {
	t.Parallel()
	all, none := func(procedure.Role) bool { return true }, func(procedure.Role) bool { return false }
	require.Nil(t, mayStartKind(&Principal{District: "XW"}, procedure.Procedure{}, all))
	require.Equal(t, "case.no_district", mayStartKind(&Principal{}, procedure.Procedure{}, all).Code)
	require.Equal(t, "case.child_only", mayStartKind(&Principal{District: "XW"}, procedure.Procedure{Child: true}, none).Code)
}

func TestAnAnswerThatNeedsItsForm(t *testing.T) {
	t.Parallel()
	w := correcting(t)
	w.kind.Stages[len(w.kind.Stages)-1].Asks = []string{"title"}
	answer := func(form string) *httptest.ResponseRecorder {
		return w.as("clerk").do(http.MethodPost, w.taskPath("XW-ZR-2026-014.9")+"/actions", `{"action":"answer","answer":"submit"`+form+`}`)
	}
	refusedWith(t, answer(""), 422, "form.required")
	delete(w.s.Intakes, "admission")
	refusedWith(t, answer(`,"form":{"title":"改过"}`), 404, "procedure.not_found")
}

// full stores no command, and no draft.
type full struct {
	Commands
	Drafts
}

func (full) SubmitCommand(context.Context, record.Command) (record.Command, bool, error) {
	return record.Command{}, false, procedure.CaseOver()
}

func (full) KeepOpinion(context.Context, record.Command) error { return errors.New("disk full") }

func TestAnOpinionThatCannotBeStored(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	answer := func() string {
		status, body := w.answer(w.as("member"), newKey(), map[string]any{"answer": "agree", "opinion": "写了很久"})
		require.Equal(t, http.StatusConflict, status, body)
		return body
	}
	w.s.Commands = full{Commands: w.s.Commands}
	require.Contains(t, answer(), "草稿")
	w.s.Drafts = full{Drafts: w.s.Drafts}
	require.Contains(t, answer(), "请先自行复制")
	require.Empty(t, w.sent)
}

// endless always has more deeds.
type endless struct{ deeds }

type deeds = Deeds

func (endless) Deeds(context.Context, record.DeedFilter) (record.Page[record.Deed], error) {
	return record.Page[record.Deed]{Next: "more"}, nil
}

func TestAnExportOfDeedsIsNeverCut(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.s.Deeds = endless{w.s.Deeds}
	refusedWith(t, w.as("auditor").do(http.MethodGet, "/deeds.xlsx", nil), 422, "deeds.many")
}

func TestUploadsThatAreNone(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := w.as("clerk")
	require.Contains(t, refusedWith(t, c.do(http.MethodPost, "/attachments", "{}"), 415, "input.media_type").Detail, "表单文件")
	large, kind := multipartFile(t, "大.txt", make([]byte, rest.MaxFile+1<<20))
	for length, body := range map[int64][]byte{-1: large, 2 * rest.MaxFile: large[:500]} { // not announced; refused before it has come
		c.h = http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
			r.ContentLength = length
			w.s.Handler().ServeHTTP(out, r)
		})
		refusedWith(t, c.do(http.MethodPost, "/attachments", body, "Content-Type", kind), 413, "file.too_large")
	}
}

func TestListsThatAreNotTaken(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	const table = "事项,类别,社区做什么\n下载率指标,负面,拒绝\n"
	bring := func(file string, more ...string) *httptest.ResponseRecorder {
		return w.as("office").brings("/lists/XW/versions", file, append(more, "accept", "true", "base", w.lists[0].Version)...)
	}
	require.Equal(t, 4, bring(table, "answers", "{").Code/100)
	require.Equal(t, 400, bring(table, "why", "一\n二").Code)
	refusedWith(t, bring("事项,事项,类别,社区做什么\n下载率指标,注册率指标,负面,拒绝\n"), 422, "list.questions")
	require.Equal(t, 200, bring(table).Code)
	refusedWith(t, bring(table), 422, "list.same")
}

func TestARollWithoutAUsableLine(t *testing.T) {
	t.Parallel()
	w, s := pollSamples()["importRoll"].world(t)
	head, _, _ := strings.Cut(s.file, "\n")
	file := head + "\n" + strings.Repeat("甲,", strings.Count(head, ",")) + "甲\n"
	refusedWith(t, w.as(s.by).brings(s.path, file, "accept", "true", "why", "更正", "skip_bad", "true"), 422, "roll.empty")
}

// chosenBy is the intake of an election with another kind of voters.
type chosenBy struct {
	procedure.Intake
	change func(*procedure.Franchise)
}

func (c chosenBy) Franchise(form []byte, figures map[string]int64) (procedure.Franchise, error) {
	f, err := c.Intake.(procedure.Enroller).Franchise(form, figures)
	c.change(&f)
	return f, err
}

func TestVotersRollsThatAreNotTaken(t *testing.T) {
	t.Parallel()
	w := electing(t)
	c, roll := w.as("committee"), "/elections/"+electionNumber+"/roll"
	bring := func(file string, more ...string) *httptest.ResponseRecorder {
		return c.brings(roll, file, append(more, "accept", "true")...)
	}
	refusedWith(t, c.do(http.MethodPost, roll+"/former", nil), 404, electorate.CodeFormer)
	refusedWith(t, c.brings(roll, votersFile), 422, "electorate.accept")
	require.Equal(t, 4, bring(votersFile, "answers", "{").Code/100)
	require.Equal(t, 400, bring(votersFile, "why", "一\n二").Code)
	refusedWith(t, bring("姓名,"+strings.ReplaceAll(votersFile, "示例-", "别名,示例-")), 422, "electorate.questions")
	refusedWith(t, bring(votersFile+",990101196103020023,1组,3-1-203,本地户籍,是\n"), 422, "electorate.bad_rows")
	require.Equal(t, 200, bring(votersFile).Code)

	correct := func(what string) *httptest.ResponseRecorder {
		return c.do(http.MethodPost, roll+"/corrections", `{`+what+`"why":"本人申诉"}`)
	}
	refusedWith(t, correct(""), 422, "electorate.correction")
	own := w.s.Intakes[election.Kind]
	w.s.Intakes[election.Kind] = chosenBy{own, func(f *procedure.Franchise) { f.Mode = rules.HouseholdReps }}
	r := correct(`"strike":["00002"],"add":[{"name":"示例-林二","id":"99010119881120002X","group":"1组","home":"3-1-201","kind":"local"}],`)
	require.Contains(t, refusedWith(t, r, 409, electorate.CodePerson).Detail, "每户只有一名")
	w.s.Intakes[election.Kind] = chosenBy{own, func(f *procedure.Franchise) { f.Mode = "" }}
	require.Equal(t, 409, correct(`"strike":["00002"],`).Code, "who votes is not decided")
	w.s.Intakes[election.Kind] = own
	end := procedure.NewEvent(procedure.CaseClosed, monday, procedure.SystemEngine, "", procedure.Closed{Outcome: procedure.Outcome{State: procedure.Lapsed, Result: "失效"}})
	end.Case, end.Seq = electionNumber, 3
	_, err := w.store.Append(t.Context(), electionNumber, []procedure.Event{end})
	require.NoError(t, err)
	require.Contains(t, refusedWith(t, correct(`"strike":["00002"],`), 409, electorate.CodeSettled).Detail, "已经办结")
}

// unsigned is the intake of a purchase that has no contract yet.
type unsigned struct{ intake }

func (unsigned) SignedContract(context.Context, string) (*procedure.SignedContract, error) {
	return nil, nil
}

func TestContractsThatAreNotTaken(t *testing.T) {
	t.Parallel()
	w, id := registered(t)
	street := w.as("street")
	register := func(change map[string]any) *httptest.ResponseRecorder {
		change["number"] = "HT-2"
		return street.do(http.MethodPost, "/contracts", contractBody(t, change))
	}
	r := w.as("director").do(http.MethodPost, "/contracts/"+id+"/entries", `{"work":{"milestone":1,"community":"0102","day":"2026-09-01","people":30,"text":"助餐"}}`)
	require.Contains(t, refusedWith(t, r, 422, contracts.CodeEntry).Detail, "只能填写本社区")
	require.Equal(t, 4, street.brings("/contracts/schedule", contractSamples()["readSchedule"].file, "answers", "{").Code/100)
	r = register(map[string]any{"communities": []string{"01\n01"}})
	require.Contains(t, r.Body.String(), "communities[0]", "two lines where one belongs, inside a list")
	_, err := w.s.after(t.Context(), contracts.Terms{}.Signed, 5, "workday")
	require.ErrorContains(t, err, "请填写日期")

	w.s.Intakes["admission"], w.paths[bought] = unsigned{}, "/YT/XW/XW-01/"
	require.Contains(t, refusedWith(t, register(map[string]any{"case": bought}), 422, contracts.CodePurchase).Detail, "不是本街道")
	kase := w.cases[bought]
	kase.Unit = "XW-01"
	w.cases[bought] = kase
	require.Contains(t, refusedWith(t, register(map[string]any{"case": bought}), 409, contracts.CodePurchase).Detail, "还没有签订")

	w = newWorld(t)
	w.exec("UPDATE units SET disabled = ? WHERE code = 'XW-01'", true)
	street = w.as("street")
	require.Contains(t, refusedWith(t, register(map[string]any{}), 422, contracts.CodeTerms).Detail, "已经停用")
}
