package purchases

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/test/sim"
)

// ScriptedTender plays one tender through the API, step by step.
type ScriptedTender struct {
	*testing.T
	W       *sim.World
	C       *sim.Case
	Street  string
	firms   []*sim.Client
	Filing  sim.Object                    // further fields of the application
	need    sim.Object                    // further fields of the need
	answers func(stage string) *sim.Actor // nil, or a result of nil: any holder of the post

	returnsDocuments bool // each offer includes the buyer's documents, unchanged
	oneContact       bool // the online bidders name the same contact person
}

var ScriptedFirms = []struct {
	name, Code, price string
	fen               int64
}{{"示例-安康养老", "91350100M000100Y43", "2480000", 248_000_000}, {"示例-安康养老", "52110108MJ01234562", "2390000", 239_000_000}}

func PlayTender(t *testing.T, script func(s *ScriptedTender)) {
	t.Helper()
	t.Parallel()
	kinds := []procedure.Kind{"purchase", "purchase-inquiry", "purchase-challenge", "purchase-complaint"}
	model := sim.Model{Name: "script", Kinds: kinds}
	r := sim.PlayScript(t, sim.ScriptSeed, model, func(w *sim.World) {
		script(&ScriptedTender{T: t, W: w, Street: w.Streets[0].Code})
	})
	require.NotEmpty(t, r.Cases, "no case was filed")
}

func (s *ScriptedTender) Clerk() *sim.Actor { return s.W.Actor(s.Street, procedure.StreetOffice) }

// Task waits, day by day, until a stage of a case is open.
func (s *ScriptedTender) Task(c *sim.Case, stage string) cases.TaskView {
	s.Helper()
	for range 60 {
		s.W.Observe()
		if c.At(stage) {
			return sim.OpenTask(c, stage)
		}
		s.W.Advance(s.W.Today().End().Add(9 * time.Hour))
	}
	s.Fatalf("%s never came to %s", c.Number, stage)
	return cases.TaskView{}
}

// Answer waits for a stage and answers it; with fields, it sends the whole form too.
func (s *ScriptedTender) Answer(c *sim.Case, stage string, answer procedure.Answer, fields sim.Object) *sim.Response {
	s.Helper()
	s.Task(c, stage)
	if demanded := demandedFields(stage); demanded != nil {
		fields = sampleform.Override(demanded, fields)
	}
	r := sim.Reply{Opinion: "意见见附件。", Form: sim.WholeForm(c, fields), Attach: true}
	if s.answers != nil {
		r.By = s.answers(stage)
	}
	return sim.SendAnswer(c, stage, answer, r)
}

func (s *ScriptedTender) Refused(r *sim.Response, code string) {
	s.Helper()
	require.True(s, r.Says(code), "%s", r)
}

// purchaseForm returns the sample purchase for the street's first community, with some fields replaced.
func (s *ScriptedTender) purchaseForm(fields sim.Object) sim.Object {
	return sampleform.Override(sampleform.Purchase(s.W.Today(), s.W.CommunitiesOf(s.Street)[0].Code), fields)
}

// prepare files a purchase, and plays it until its notice is due.
func (s *ScriptedTender) prepare(form sim.Object) {
	s.C = sim.MustFile(s.Clerk(), "purchase", form)
	s.Answer(s.C, "need", "submit", s.needFields(s.need)).Must()
	s.Answer(s.C, "funding", "accept", nil).Must()
	s.passReviews()
	s.Task(s.C, "start")
}

// needFields returns the answer to the need, with one factor of 80 points, and some fields replaced.
func (s *ScriptedTender) needFields(fields sim.Object) sim.Object {
	return sampleform.Override(sim.Object{
		"survey":    s.W.Today().String(),
		"asked":     []string{"甲", "乙", "丙"},
		"heard":     "已采纳。",
		"weight":    20,
		"deduction": 10,
		"criteria":  oneFactor("每缺一个方面扣 10 分"),
	}, fields)
}

func oneFactor(standard string) []sim.Object {
	return []sim.Object{{"name": "服务方案", "most": 80, "standard": standard}}
}

// award confirms the first in the ranking, and publishes the result.
func (s *ScriptedTender) award(c *sim.Case) {
	s.Answer(c, "decide", "agree", nil).Must()
	s.Answer(c, "result", "publish", nil).Must()
}

// RegisterContract registers the contract that is awaited, with some of its terms replaced.
func (s *ScriptedTender) RegisterContract(terms sim.Object) *sim.Response {
	var awaited []struct{ Terms sim.Object }
	s.Clerk().Get("/contracts/awaited").Into(&awaited)
	return s.Clerk().Post("/contracts", sampleform.Override(awaited[0].Terms, terms))
}

func (s *ScriptedTender) Public(path string) string {
	return string(s.W.Stranger("公众").Get("//gys" + path).Must().Body)
}
