package sim

import (
	"database/sql"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// auditedStreet makes the small purchases in which the faults are planted.
type auditedStreet struct {
	w      *World
	street string
}

// playAudited plays a script of small purchases under the rules of effects.go.
func playAudited(t *testing.T, script func(s auditedStreet)) {
	t.Helper()
	t.Parallel()
	PlayScript(t, ScriptSeed, Model{Name: "script", Mixed: true}, func(w *World) {
		s := auditedStreet{w: w, street: w.Streets[0].Code}
		AppointOnly(w, s.street, procedure.StreetOffice)
		AppointOnly(w, s.street, procedure.StreetHead)
		script(s)
	})
}

func (s auditedStreet) clerk() *Actor { return s.w.Actor(s.street, procedure.StreetOffice) }

func (s auditedStreet) file(yuan int64) *Case {
	return MustFile(s.clerk(), "small-purchase", Object{
		"title":       "重阳节音响",
		"item":        "活动服务",
		"supplier":    "示例-安康养老",
		"amount":      yuan * 100,
		"budget_line": "社区工作经费",
		"from":        s.w.Today().String(),
	})
}

func (s auditedStreet) answer(c *Case, stage string, answer procedure.Answer, fields Object) *Response {
	return SendAnswer(c, stage, answer, Reply{Opinion: "意见见附件。", Form: WholeForm(c, fields), Attach: true})
}

func (s auditedStreet) accept(c *Case, yuan int64) *Response {
	return s.answer(c, "acceptance", "submit", Object{
		"accepted_on": s.w.Today().String(),
		"final":       yuan * 100,
		"why_over":    "临时加了话筒",
		"why_unmet":   "当天来不及重新报批",
	})
}

func (s auditedStreet) pay(c *Case, voucher string) *Response {
	paid := Object{
		"paid_on": s.w.Today().String(),
		"voucher": voucher,
		"invoice": "发票 " + voucher, // without one, the clerk's payment of her own purchase would be listed
	}
	return s.answer(c, "payment", "paid", paid)
}

// A purchase is corrected before its approval, after it, and after its end.
func TestEffects_FaultsInTheRecordAreNoticed(t *testing.T) {
	playAudited(t, func(s auditedStreet) {
		c := s.file(2000)
		filed := c.Filing.Form
		corrects := func(values Object) {
			Correct(c, s.clerk(), values).Must()
			for c.reread(); c.At(procedure.ConfirmationStage); c.reread() {
				SendAnswer(c, procedure.ConfirmationStage, procedure.Agree, Reply{}).Must()
			}
		}
		corrects(Object{"amount": 3000_00})
		s.answer(c, "approval", procedure.Agree, nil).Must()
		corrects(Object{"supplier": "示例-东风商行"})
		s.accept(c, 3000).Must()
		s.pay(c, "P-1").Must()
		corrects(Object{"voucher": "P-2"})

		audit := func() {
			c.effects, c.Filing.Form = nil, filed
			c.checkEffects()
		}
		require.Empty(t, ViolationsOf(s.w, audit))
		const payment, confirmation = `task.answered .*"stage":"payment"`, `task.answered .*"stage":"Correction"`
		byClerk := func(e *procedure.Event) { e.Actor.User = s.clerk().User }
		for _, f := range []RecordFault{
			{Rule: "money.unapproved", On: payment, From: `"final":300000`, To: `"final":300001`},
			{Rule: "money.unapproved", On: `task.answered .*"stage":"approval"`, Drop: true},
			{Rule: "money.payee", On: payment, From: "东风商行", To: "南山文具"},
			{Rule: "money.author", On: `task.answered .*"stage":"approval"`, Edit: byClerk},
			{
				Rule: "money.author",
				On:   `task.answered .*"stage":"approval"`,
				Edit: func(e *procedure.Event) { e.Actor.For = s.clerk().User },
			},
			{Rule: "money.unlisted", On: payment, From: `"final":300000`, To: `"final":300000,"payee":"周六"`},
			{
				Rule: "money.unlisted",
				On:   payment,
				Edit: func(e *procedure.Event) { e.Actor.For = s.w.Actor(s.street, procedure.StreetHead).User },
			},
			{Rule: "money.alone", On: confirmation, Edit: byClerk},
			{Rule: "money.pending", On: `(?s)case.corrected .*"supplier"\].*东风`, Drop: true},
			{Rule: "time.future", On: "case.corrected", From: `"accepted_on":"\d+`, To: `"accepted_on":"2030`},
			{Rule: "told.closed", On: confirmation, Drop: true},
		} {
			assert.Contains(t, ViolationsInRecord(t, c, f, audit), f.Rule)
		}
	})
}

// Each check is given what the program would show if it had the fault, while a purchase waits for its payment.
func TestEffects_FaultsOnThePageAreNoticed(t *testing.T) {
	playAudited(t, func(street auditedStreet) {
		world, c := street.w, street.file(3000)
		street.answer(c, "approval", procedure.Agree, nil).Must()
		street.accept(c, 3000).Must()
		effectsAudit := c.effects
		head := world.Actor(street.street, procedure.StreetHead)
		payment := OpenTask(c, "payment")
		world.Advance(world.Now().Add(time.Hour))
		made := &change{proposal: cases.EventView{Event: procedure.Event{At: world.Now()}}}
		open := func() *cases.TaskView { return &c.Tasks[len(c.Tasks)-1] }

		wasDue := func(due time.Time) {
			open().Due = &due
			effectsAudit.before = slices.Clone(c.Tasks)
			open().Due = payment.Due
			effectsAudit.checkDeadlines(made)
		}

		withFault := func(f PlantedFault, check func()) func() {
			return func() {
				handler := world.Program.Handler
				defer func() { world.Program.Handler = handler }()
				f.Plant(c)
				check()
			}
		}
		for rule, check := range map[string]func(){
			"money.brief": withFault(PlantedFault{
				On:   "GET /cases/",
				From: head.Name,
				To:   "某人",
			}, effectsAudit.readPayersBriefs),
			"money.unwarned": func() {
				c.Procedure.Defined = true
				effectsAudit.approved = 1
				effectsAudit.isWarned[payment.ID] = false
				effectsAudit.checkPayment(procedure.Answered{Task: payment.ID}, "final")
			},
			"time.late": func() { wasDue(world.Now().Add(-time.Minute)) },
			"time.shortened": func() {
				open().Sign = procedure.Collect
				wasDue(payment.Due.Add(time.Hour))
			},
			"time.confirmation": func() {
				c.Case.Correction = &procedure.PendingCorrection{Holds: true}
				confirmation := record.Task{
					Stage: procedure.ConfirmationStage,
					State: record.TaskOpen,
					Due:   new(payment.Due.AddDate(0, 0, 1)),
				}
				confirmation.OpenedAt = world.Now()
				c.Tasks = append(c.Tasks, cases.TaskView{Task: confirmation})
				effectsAudit.checkDaysDue()
			},
			"time.day-off": func() {
				open().Stage, open().Due = "approval", new(calendar.Date{Year: 2026, Month: time.October, Day: 1}.End())
				effectsAudit.checkDaysDue()
			},
			"time.no-day": func() {
				meeting := cases.TaskView{Task: record.Task{Stage: "meeting", OpenedAt: world.Now().AddDate(0, 0, -1)}}
				c.checkTakesDay(&Turn{Task: meeting, Answer: procedure.Agree}, cases.ActionView{Allowed: true})
			},
			"told.approver": func() {
				effectsAudit.checkApproversTold(made, "amount", []signature{effectsAudit.approvals[0].signature})
			},
			"told.task": func() {
				effectsAudit.before = slices.Clone(c.Tasks)
				open().State = record.TaskClosed
				open().ClosedAt = new(world.Now())
				c.Case.State = procedure.Completed
				effectsAudit.noteRemovals(made)
				effectsAudit.checkRemovals()
			},
			"told.end": func() {
				c.Case.State = procedure.Cancelled
				effectsAudit.checkEndTold(made.proposal)
			},
			"told.own-task": withFault(PlantedFault{
				On:   "/deliveries",
				From: `(?s).+`,
				To:   `{"items":[{"kind":"opened","task":"` + payment.ID + `","user":"` + street.clerk().User + `"}]}`,
			}, func() {
				answers := EventsOf[procedure.Answered](c, procedure.TaskAnswered)
				effectsAudit.hasOwnTask = false
				effectsAudit.checkOwnTask([]cases.EventView{answers[len(answers)-1].EventView})
			}),
			"truth.done": withFault(PlantedFault{
				On:   "/graph",
				From: `"state":"current"`,
				To:   `"state":"done"`,
			}, effectsAudit.checkPicture),
			"truth.day": func() {
				c.Tasks[0].HappenedOn = world.Today().AddDays(-1)
				effectsAudit.checkPicture()
			},
			"truth.signer": func() {
				effectsAudit.checkSigner(cases.EventView{
					Event: procedure.Event{Data: Encode(procedure.Posted{Signed: "柳岸社区业主委员会"})},
				})
			},
		} {
			page, audit := c.CaseDetail, *effectsAudit
			c.Tasks = slices.Clone(c.Tasks)
			assert.Contains(t, ViolationsOf(world, check), rule)
			c.CaseDetail, *effectsAudit = page, audit
		}
	})
}

// The record has another day than the workflow was given.
func TestEffects_ACaseThatCannotBeRebuiltIsNoticed(t *testing.T) {
	playAudited(t, func(s auditedStreet) {
		c := s.file(3000)
		s.answer(c, "approval", procedure.Agree, nil).Must()
		day := s.w.Today().String()
		s.w.Advance(s.w.Now().AddDate(0, 0, 1))
		form := WholeForm(c, Object{"accepted_on": day, "final": 3000_00})
		SendAnswer(c, "acceptance", procedure.Submit, Reply{Form: form, Happened: day}).Must()
		require.Empty(t, ViolationsOf(s.w, s.w.LoseEngine))

		db, err := sql.Open("sqlite", strings.TrimPrefix(s.w.Config.DatabaseURL, "sqlite:"))
		require.NoError(t, err)
		_, err = db.ExecContext(t.Context(),
			`UPDATE events SET data = replace(data, ?, '2026-01-01') WHERE type = 'task.answered'`, day)
		require.NoError(t, errors.Join(err, db.Close()))
		require.Equal(t, []string{"recover.failed"}, ViolationsOf(s.w, s.w.LoseEngine))
	})
}

// TestMixedSeeds plays seeds until each ingredient has occurred.
func TestMixedSeeds(t *testing.T) {
	t.Parallel()
	report, losses := NewReport(nil), 0
	ingredients := []string{slipMade, slipCorrected, schemeByAnswer, schemeByCorrection, correctionConfirmed}
	isMissing := func(key string) bool { return report.Coverage[key] == 0 }
	const maxSeeds = 10
	for seed := uint64(1); report.Seeds < maxSeeds &&
		slices.ContainsFunc(ingredients, isMissing); seed += mixedSeedInterval {
		r, err := explore(t.Context(), seed, ModelNamed("small"))
		RequireSound(t, r, err)
		report.Add(r)
		losses += r.Losses
	}

	for _, key := range ingredients {
		assert.Positive(t, report.Coverage[key], key)
	}
	require.Greater(t, losses, report.Seeds, "the engine was lost only before the first step")
}
