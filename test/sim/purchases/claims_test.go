package purchases

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/app"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/maintenance/integrity"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
	"gongzhi/test/sim"
)

// racers is how many requests are sent at once.
const racers = 6

// claimScript plays the rules across cases in one street.
type claimScript struct{ ScriptedSmall }

// playClaims plays a script on a database. It holds no invariant, because some scripts plant wrong results.
func playClaims(t *testing.T, url string, script func(claimScript)) {
	t.Helper()
	finished := false
	m := sim.Model{
		Name: "script",
		File: func(w *sim.World) {
			w.Calm = true
			s := claimScript{ScriptedSmall{&ScriptedTender{T: t, W: w, Street: w.Streets[0].Code}}}
			w.Actor(s.Street, procedure.StreetHead)
			script(s)
			finished = true
			panic(sim.Abort{})
		},
	}

	var r sim.Result
	var err error
	if url == "" {
		r, err = sim.OnSQLite(t.Context(), sim.ScriptSeed, m)
	} else {
		r, err = sim.Run(t.Context(), sim.ScriptSeed, m, sim.Models(), url, t.TempDir())
	}

	require.NoError(t, err)
	require.True(t, finished, "%v", r.Violations)
}

// stopWorker leaves every filing pending. The engine is not touched then, so requests may run at once.
func (s claimScript) stopWorker() {
	s.W.Engine.OnStart = func() error { return errors.New("no worker") }
}

// postAtOnce sends requests at once, each with a key of its own, and returns those that are accepted. The others must
// be refused with a code.
func (s claimScript) postAtOnce(
	by *sim.Client, code string, request func(i int) (path string, body sim.Object),
) (accepted []apiclient.Response) {
	s.Helper()
	by.Get("/procedures").Must() // it signs in
	s.W.Requests++
	responses := make([]apiclient.Response, racers)

	storetest.RunConcurrently(s.T, racers, func(i int) (err error) {
		path, body := request(i)
		key := fmt.Sprintf("at-once-%012d-%d", s.W.Requests, i)
		responses[i], err = by.API.Send(s.Context(), apiclient.Request{
			Method: http.MethodPost,
			Path:   path,
			Key:    key,
			Body:   body,
		})
		return err
	})

	for _, r := range responses {
		if r.Status < http.StatusBadRequest {
			accepted = append(accepted, r)
		} else {
			require.True(s, r.Refusal().HasCode(code), "want %s: %s", code, r.Body)
		}
	}

	return accepted
}

func (s claimScript) fileAtOnce(by *sim.Actor, code string, body sim.Object) []apiclient.Response {
	s.Helper()
	return s.postAtOnce(by.Client, code, func(int) (string, sim.Object) { return "/cases", body })
}

// largeForm is a small purchase with all that the highest tier requires.
func (s claimScript) largeForm(item string, yuan int64) sim.Object {
	from := s.W.Today().AddDays(30)
	return s.Form(yuan, sim.Object{
		"item":   item,
		"quotes": OtherQuotes(yuan+100, yuan+200),
		"from":   from.String(),
		"until":  from.AddDays(1).String(),
	})
}

// contractTerms are those of a contract of 200,000 yuan without a case.
func (s claimScript) contractTerms(number, item string) sim.Object {
	const fen = 200_000_00
	from := s.W.Today().AddDays(30)
	until := from.AddDays(1).String()

	return sim.Object{
		"number":      number,
		"title":       "小额服务",
		"item":        item,
		"channel":     "below_limit",
		"price":       fen,
		"budget":      fen,
		"pay_within":  30,
		"communities": []string{s.W.CommunitiesOf(s.Street)[0].Code},
		"signed":      s.W.Today().String(),
		"provider":    sim.Object{"name": s.W.Suppliers()[0].Name, "code": s.W.Suppliers()[0].Code},
		"term": sim.Object{
			"from":       from.String(),
			"until":      until,
			"fixed":      false,
			"continuous": false,
			"funded":     false,
			"stable":     false,
		},
		"funds":      []sim.Object{{"year": from.Year, "fen": fen, "basis": "部门预算"}},
		"milestones": []sim.Object{{"name": "完成", "due": until, "items": []sim.Object{{"name": "服务", "fen": fen}}}},
	}
}

func (s claimScript) exec(statement string, args ...any) {
	s.Helper()
	require.NoError(s, s.W.Program.Store.DB().Write(s.Context()).Exec(statement, args...).Error)
}

func (s claimScript) verifyAll() (string, error) {
	var out strings.Builder
	err := app.VerifyResults(s.Context(), &out, s.W.Program.Store, config.Config{BallotKey: sim.BallotKey})
	return out.String(), err
}

func TestClaims_RequestsAtOnceEndAsInTurn(t *testing.T) {
	t.Parallel()
	for name, url := range map[string]string{"sqlite": "", "postgres": pgtest.Copies(t, store.Migrate)(t)} {
		t.Run(name, func(t *testing.T) { playClaims(t, url, sendRequestsAtOnce) })
	}
}

func sendRequestsAtOnce(script claimScript) {
	w, clerk := script.W, script.Clerk()
	community := w.CommunitiesOf(script.Street)[0].Code
	director, secretary := w.Actor(community, procedure.CommunityDirector), w.Actor(community, procedure.PartySecretary)
	w.Suppliers() // they register with the first call
	script.stopWorker()

	convention := sim.Object{
		"kind": "convention",
		"form": sim.Object{"title": "居民公约", "why": "补上养犬的约定。", "text": "一、遛狗牵绳。", "body": "residents"},
	}
	require.Len(script, script.fileAtOnce(director, "convention.running", convention), 1)
	script.exec("UPDATE commands SET state = 'refused' WHERE state = 'pending'")
	require.Len(script, script.fileAtOnce(director, "convention.running", convention), 1,
		"a refused filing stands in nobody's way")

	party := sim.Object{"kind": "party", "form": sim.Object{"term": 3, "day": w.Today().AddDays(40), "seats": 5}}
	require.Len(script, script.fileAtOnce(secretary, "party.running", party), 1)

	small := func(item string, yuan int64) sim.Object {
		return sim.Object{"kind": "small-purchase", "form": script.largeForm(item, yuan)}
	}
	require.Len(script, script.fileAtOnce(clerk, "small.limit", small("保洁", 70_000)), 4)
	require.Len(script, script.fileAtOnce(clerk, "", small("绿化", 40_000)), racers,
		"lawful filings do not refuse each other")

	contract := func(i int) (string, sim.Object) {
		return "/contracts", script.contractTerms(fmt.Sprint("HT-", i), "维修")
	}
	withinLimit := 0
	for _, r := range script.postAtOnce(clerk.Client, "", contract) {
		if !strings.Contains(string(r.Body), "rules.purchase_split") {
			withinLimit++
		}
	}
	require.Equal(script, 1, withinLimit)
	require.True(script,
		clerk.Post("/contracts", script.contractTerms("HT-A", "保洁")).Must().Mentions("rules.purchase_split"))

	draft := small("印刷", 200_000)
	draft["draft"] = "d1"
	sent := script.fileAtOnce(clerk, "", draft)
	require.Len(script, sent, racers)
	for _, r := range sent {
		require.JSONEq(script, string(sent[0].Body), string(r.Body), "one draft makes one case")
	}

	setting := sim.Object{
		"pack":     "purchase",
		"key":      "tier1_approver",
		"value":    0,
		"document": "临河区小额采购办法",
		"number":   "临政办〔2026〕5号",
	}
	proposal := func(int) (string, sim.Object) {
		return "/rules/proposal", sim.Object{
			"base":    0,
			"choices": sim.Object{"settings": []sim.Object{setting}},
			"reason":  "区里发了新文件",
		}
	}
	require.Len(script, script.postAtOnce(w.Admin.Client, "rules.pending", proposal), 1)
}

func TestClaims_ADraftMakesOneCase(t *testing.T) {
	t.Parallel()
	playClaims(t, "", func(s claimScript) {
		file := func(draft string, yuan int64) string {
			var filed struct{ Number string }
			s.Clerk().Post("/cases", sim.Object{"kind": "small-purchase", "form": s.Form(yuan, nil), "draft": draft}).
				Into(&filed)
			return filed.Number
		}
		first := file("d1", 100)
		require.Equal(t, first, file("d1", 100))
		require.NotEqual(t, first, file("d2", 100), "another draft")
		require.NotEqual(t, first, file("d1", 200), "other content is not dropped")
	})
}

func TestClaims_TheApproverIsNotWarnedOfATotalBelowTheLimit(t *testing.T) {
	t.Parallel()
	playClaims(t, "", func(s claimScript) {
		first := s.File(3000, nil)
		require.Empty(t, s.warnings(first))
		s.File(1000, sim.Object{"supplier": "示例-东风商行"})
		require.Empty(t, s.warnings(first))

		sim.MustFile(s.Clerk(), "purchase", s.purchaseForm(sim.Object{"item": "活动服务"}))
		require.Empty(t, s.warnings(first), "a purchase that is put out to competition does not count")
		s.Answer(first, "approval", "agree", nil).Must()
		out, err := s.verifyAll()
		require.NoError(t, err, out)
	})
}

// warnings returns what the street's head is warned of in a case.
func (s claimScript) warnings(c *sim.Case) (text string) {
	var detail struct {
		Filing struct{ Warnings []procedure.Finding }
	}
	s.W.Actor(s.Street, procedure.StreetHead).Get("/cases/" + c.Number).Into(&detail)
	for _, f := range detail.Filing.Warnings {
		text += f.Message
	}
	return text
}

func TestClaims_StoredPurchasesOverTheLimitAreNamedAndOneIsRefused(t *testing.T) {
	t.Parallel()
	playClaims(t, "", func(s claimScript) {
		first := sim.MustFile(s.Clerk(), "small-purchase", s.largeForm("保洁", 200_000))
		second := s.fileUnchecked(s.largeForm("保洁", 200_000))

		out, err := s.verifyAll()
		require.Equal(t, integrity.WrongResults(2), err)
		sim.RequireWords(t, out, "  "+first.Number+" 第 1 条", "  "+second.Number+" 第 1 条", "合计 400,000.00 元",
			"purchase.split")
		sim.RequireWords(t, s.warnings(first), "合计 400,000.00 元")
		s.Refused(s.Answer(second, "approval", "agree", nil), "rules.purchase_split")
		s.Answer(first, "approval", "agree", nil).Must()
		s.Answer(second, "approval", "object", nil).Must()
		out, err = s.verifyAll()
		require.NoError(t, err, out)
	})
}

// fileUnchecked files a purchase that is checked without the earlier ones.
func (s claimScript) fileUnchecked(form sim.Object) *sim.Case {
	s.exec("UPDATE cases SET kind = 'hidden'")
	defer s.exec("UPDATE cases SET kind = 'small-purchase'")
	return sim.MustFile(s.Clerk(), "small-purchase", form)
}

func TestClaims_TheEarlierPurchaseGoesFirstWhateverItsNumber(t *testing.T) {
	t.Parallel()
	playClaims(t, "", func(s claimScript) {
		s.File(100, nil)
		s.exec("UPDATE counters SET n = 998")
		first := sim.MustFile(s.Clerk(), "small-purchase", s.largeForm("保洁", 200_000))
		s.W.Advance(s.W.Now().Add(time.Minute))
		second := s.fileUnchecked(s.largeForm("保洁", 200_000))
		require.Less(t, second.Number, first.Number)
		s.Refused(s.Answer(second, "approval", "agree", nil), "rules.purchase_split")
		s.Answer(first, "approval", "agree", nil).Must()
	})
}

func TestClaims_OnlyTheLastApprovalPutsALaterPurchaseFirst(t *testing.T) {
	t.Parallel()
	for _, approvals := range [][]string{{"approval"}, {"approval", "meeting"}} {
		playClaims(t, "", func(s claimScript) {
			first := sim.MustFile(s.Clerk(), "small-purchase", s.largeForm("保洁", 200_000))
			second := s.fileUnchecked(s.largeForm("保洁", 200_000))
			s.exec("UPDATE cases SET kind = 'hidden' WHERE number = ?", first.Number)
			for _, stage := range approvals {
				s.Answer(second, stage, "agree", nil).Must()
			}
			s.exec("UPDATE cases SET kind = 'small-purchase'")
			if len(approvals) == 2 {
				s.Refused(s.Answer(first, "approval", "agree", nil), "rules.purchase_split")
				return
			}
			s.Answer(first, "approval", "agree", nil).Must()
			s.Refused(s.Answer(second, "meeting", "agree", nil), "rules.purchase_split")
			s.Answer(first, "meeting", "agree", nil).Must()
		})
	}
}

func TestClaims_AContractThatIsBarredByTheLimitIsNoWrongResult(t *testing.T) {
	t.Parallel()
	playClaims(t, "", func(s claimScript) {
		s.Clerk().Post("/contracts", s.contractTerms("HT-1", "保洁")).Must()
		s.Clerk().Post("/contracts", s.contractTerms("HT-2", "保洁")).Must()
		out, err := s.verifyAll()
		require.NoError(t, err, out)
	})
}

func TestClaims_StoredContractsOverTheLimitAreNamedAndOneIsRefused(t *testing.T) {
	t.Parallel()
	playClaims(t, "", func(s claimScript) {
		var first, second struct{ ID string }
		s.Clerk().Post("/contracts", s.contractTerms("HT-1", "保洁")).Into(&first)
		s.exec(`UPDATE contracts SET summary = replace(summary, '"unit":"', '"unit":"hidden')`)
		s.Clerk().Post("/contracts", s.contractTerms("HT-2", "保洁")).Into(&second)
		s.exec(`UPDATE contracts SET summary = replace(summary, '"unit":"hidden', '"unit":"')`)

		out, err := s.verifyAll()
		require.Equal(t, integrity.WrongResults(2), err)
		sim.RequireWords(t, out, "  HT-1 第 1 条", "  HT-2 第 1 条", "合计 400,000.00 元")
		head := s.W.Actor(s.Street, procedure.StreetHead)
		approve := sim.Object{"review": sim.Object{"seq": 1, "approved": true}}
		sim.RequireWords(t, string(head.Get("/contracts/"+first.ID).Must().Body), "合计 400,000.00 元")
		approved := head.Post("/contracts/"+first.ID+"/entries", approve).Must()
		sim.RequireWords(t, string(approved.Body), "复核同意本合同。同一品目全年的预算合计 400,000.00 元")
		s.Refused(head.Post("/contracts/"+second.ID+"/entries", approve), "rules.purchase_split")
	})
}
