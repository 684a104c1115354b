package purchases

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	purchaseapi "gongzhi/features/purchases/api"
	"gongzhi/features/purchases/contracts"
	"gongzhi/internal/cases"
	"gongzhi/internal/sampleform"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
	"gongzhi/test/sim"
)

// contractOf returns the page of the contract that a case links to.
func (s *scriptedTender) contractOf(c *sim.Case) (v purchaseapi.ContractView) {
	s.Helper()
	var d cases.CaseDetail
	s.clerk().Get("/cases/" + c.Number).Into(&d)
	require.True(s, d.Contract != nil && d.Contract.ID != "", "no contract is registered")
	s.clerk().Get("/contracts/" + d.Contract.ID).Into(&v)
	return v
}

// enter writes an entry, dated today, into the book of a case.
func (s *scriptedTender) enter(by *sim.Actor, c *sim.Case, kind string, entry sim.Object) *sim.Response {
	s.Helper()
	defer s.w.Observe()
	if kind != "review" && kind != "undo" {
		entry["day"] = s.w.Today().String()
	}
	return by.Post("/contracts/"+s.contractOf(c).ID+"/entries", sim.Object{kind: entry})
}

// appointToFinance has the district define a post of its streets, and appoints somebody to it.
func (s *scriptedTender) appointToFinance(street, title string) *sim.Actor {
	s.w.Admin.Post("/post-types", sim.Object{"title": title, "level": "street"}).Must()
	return s.w.Appoint(street, procedure.OwnRole(procedure.Street, title, nil))
}

// appointWithoutDuties appoints somebody to a new post without a level or duties, such as the staff import creates.
func (s *scriptedTender) appointWithoutDuties(unit string) *sim.Actor {
	a := s.w.NewPerson(unit, procedure.Member)
	var post struct{ ID string }
	s.w.Admin.Post("/post-types", sim.Object{"title": "科员" + a.User}).Into(&post)
	a.PostID = s.w.RequestPost(sim.Object{
		"custom": post.ID,
		"from":   s.w.Today().String(),
		"unit":   unit,
		"user":   a.User,
	})
	s.w.Actors = append(s.w.Actors, a)
	return a
}

func acceptanceOf(milestone int, verdict sim.Object) sim.Object {
	verdict["item"] = 1
	return sim.Object{
		"milestone": milestone,
		"items":     []sim.Object{verdict},
		"asked":     20,
		"satisfied": 18,
		"opinion":   "按时上门",
		"group":     []string{"示例-甲", "示例-乙"},
	}
}

// signHalves signs 900,000 yuan in two halves with an advance of 360,000, and returns the last days of the halves.
func (s *scriptedTender) signHalves() (first, last calendar.Date) {
	s.announce(second(s.filing))
	s.evaluateOnPaper()
	s.award(s.c)
	s.task(s.c, "signed")
	today := s.w.Today()
	first, last = today.AddDays(5), today.AddDays(10)

	s.answer(s.c, "signed", "submit", sim.Object{
		"signed_on":     today.String(),
		"from":          today.String(),
		"until":         last.String(),
		"contract_no":   "HT-1",
		"provider_code": scriptedFirms[0].code,
		"advance":       360_000_00,
		"parts": []sim.Object{
			{"day": first.String(), "price": 450_000_00},
			{"day": last.String(), "price": 450_000_00},
		},
	}).Must()

	s.answer(s.c, "contract_notice", "publish", nil).Must()
	return first, last
}

// hear waits until a part has ended, and has the community rate it.
func (s *scriptedTender) hear(end calendar.Date, answer procedure.Answer, opinion string) {
	s.w.Advance(end.End().Add(9 * time.Hour))
	s.task(s.c, "opinion")
	sim.SendAnswer(s.c, "opinion", answer, sim.Reply{Opinion: opinion}).Must()
}

func TestContract_EachFactIsEnteredOnce(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		first, last := s.signHalves()
		cashier := s.appointToFinance(s.street, "出纳")
		require.Equal(t, "HT-1", s.contractOf(s.c).Terms.Number)
		require.False(t, s.c.At("contract_filing"))
		pay := func(milestone int, fen int64, voucher string) *sim.Response {
			return s.enter(cashier, s.c, "payment", sim.Object{
				"milestone": milestone,
				"fen":       fen,
				"voucher":   voucher,
				"invoice":   "F" + voucher,
			})
		}
		pay(1, 360_000_00, "P-1").Must()

		s.hear(first, procedure.Dissatisfied, "半年没有人上门")
		nothing := acceptanceOf(2, sim.Object{"verdict": "reduced", "fen": 0, "why": "没有提供服务"})
		require.Equal(t, 403, s.enter(cashier, s.c, "acceptance", nothing).Status)
		require.False(t, slices.ContainsFunc(s.contractOf(s.c).Dues, func(d contracts.Due) bool { return d.Late }),
			"验收 has time")
		s.enter(s.clerk(), s.c, "acceptance", nothing).Must()
		require.False(t, s.c.At("accepted") || s.c.At("payment"), "nothing is left to confirm or to pay")
		sim.RequireWords(t, s.public("/cg/"+s.c.Number), "450,000.00 元减为 0.00 元", "不满意，半年没有人上门")

		s.hear(last, procedure.Satisfied, "")
		s.enter(s.clerk(), s.c, "acceptance", acceptanceOf(3, sim.Object{"verdict": "passed"})).Must()
		require.Contains(t, string(cashier.Get("/tasks").Must().Body), s.c.Number)
		s.refused(pay(3, 270_000_00, "P-2"), "contract.above")
		pay(3, 90_000_00, "P-2").Must()
		require.False(t, s.c.At("payment"))
		s.enter(cashier, s.c, "undo", sim.Object{"seq": s.contractOf(s.c).Lines[0].Seq, "why": "凭证号写错"}).Must()
		pay(3, 90_000_00, "P-3").Must()
		require.Equal(t, procedure.StreetOffice, s.task(s.c, "correction").Holder.Role)
		s.answer(s.c, "correction", "publish", sim.Object{}).Must()
		s.answer(s.c, "archive", "submit", nil).Must()
		require.Equal(t, procedure.Completed, s.c.Case.State)
		stages := slicex.Map(sim.EventsOf[procedure.Entered](s.c, procedure.StageEntered),
			func(e sim.Payload[procedure.Entered]) string { return e.Value.Stage })
		require.Equal(t, []string{
			"signed", "contract_notice", "opinion", "accepted", "payment", "opinion", "accepted", "payment", "archive",
			"correction",
		}, stages[slices.Index(stages, "signed"):])
		s.appointToFinance(s.street, "会计").Get("/cases/" + s.c.Number).Must()
		require.Equal(t, 404,
			s.w.Appoint(s.w.Streets[1].Code, procedure.StreetCashier).Get("/contracts/"+s.contractOf(s.c).ID).Status)
	})
}

func TestContract_IsArchivedOnceItsDebtIsWrittenOff(t *testing.T) {
	playTender(t, func(s *scriptedTender) { // the street has no cashier
		first, last := s.signHalves()
		s.enter(s.clerk(), s.c, "payment", sim.Object{"milestone": 1, "fen": 360_000_00, "voucher": "P-1"}).Must()
		s.hear(first, procedure.Dissatisfied, "常常晚到")
		s.enter(s.clerk(), s.c, "acceptance", acceptanceOf(2, sim.Object{"verdict": "passed"})).Must()
		require.Contains(t, s.contractOf(s.c).Lines[0].Warnings[0].Message, "常常晚到")
		s.enter(s.clerk(), s.c, "payment", sim.Object{"milestone": 2, "fen": 270_000_00, "voucher": "P-2"}).Must()
		s.hear(last, procedure.Dissatisfied, "已经停业")
		s.enter(s.clerk(), s.c, "acceptance", acceptanceOf(3, sim.Object{
			"verdict": "reduced",
			"fen":     0,
			"why":     "已经停业",
		})).Must()
		s.refused(s.answer(s.c, "archive", "submit", nil), "purchase.unsettled")

		s.enter(s.clerk(), s.c, "write_off", sim.Object{"fen": 180_000_00, "why": "两次催收，对方已经注销"}).Must()
		review := sim.Object{"seq": s.contractOf(s.c).Lines[0].Seq, "approved": true}
		require.False(t, s.enter(s.clerk(), s.c, "review", review).OK())
		s.refused(s.answer(s.c, "archive", "submit", nil), "purchase.unsettled")
		s.enter(s.w.Actor(s.street, procedure.StreetHead), s.c, "review", review).Must()
		s.answer(s.c, "archive", "submit", nil).Must()
	})
}

func TestSmallPurchase_IsFiledByWhoeverNeedsIt(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		community := s.w.CommunitiesOf(s.street)[0].Code
		cashier := s.appointToFinance(s.street, "出纳")
		require.False(t, s.appointWithoutDuties(sim.DistrictCode+"-CZJ").Post("/cases",
			sim.Object{"kind": "small-purchase", "form": s.form(800, sim.Object{"version": 2})}).OK())
		filers := []*sim.Actor{
			s.w.Actor(community, procedure.CommunityDirector),
			s.w.Actor(s.street, procedure.StreetParty),
			s.appointWithoutDuties(s.street),
			s.appointWithoutDuties(community),
		}

		for i, by := range filers {
			c := sim.MustFile(by, "small-purchase", s.form(800, sim.Object{"version": 2}))
			s.answer(c, "approval", "agree", nil).Must()
			require.Equal(t, by.Role, s.task(c, "acceptance").Holder.Role)
			s.accept(c, 800).Must()

			paid := sim.Object{
				"paid_on": s.w.Today().String(),
				"voucher": []string{"0012", "0013", "0014", "0015"}[i],
				"invoice": "F-1",
				"payee":   "示例-安康养老",
			}

			tasks := c.OpenTasks()
			own := tasks[slices.IndexFunc(tasks, func(t cases.TaskView) bool {
				return t.Holder.Role == procedure.StreetCashier
			})]

			cashier.Post("/tasks/"+own.ID+"/actions", sim.Object{
				"action": "answer",
				"answer": "paid",
				"form":   sim.WholeForm(c, paid),
			}).Must()

			s.w.Observe()
			require.Equal(t, procedure.Completed, c.Case.State)
		}

		own := sim.MustFile(cashier, "small-purchase", s.form(700, sim.Object{"version": 2}))
		s.answer(own, "approval", "agree", nil).Must()
		require.Equal(t, procedure.StreetOffice, s.task(own, "acceptance").Holder.Role, "who pays does not accept")
		s.refuses("small.limit", 298_400, sim.Object{"version": 2, "quotes": otherQuotes(299_000, 299_500)})
	})
}

func TestSmallPurchase_SigningRegistersAndFollowsACorrection(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		from := s.w.Today().AddDays(20)
		c := s.file(40_000, sim.Object{
			"version": 2,
			"quotes":  otherQuotes(41_000, 42_000),
			"from":    from.String(),
			"until":   from.String(),
		})
		s.answer(c, "approval", "agree", nil).Must()
		s.answer(c, "meeting", "agree", nil).Must()
		s.task(c, "signing")
		signing := sim.Object{"signed_on": s.w.Today().String(), "contract_no": "HT-7"}
		cashier := s.appointToFinance(s.street, "出纳")
		s.answer(c, "signing", "submit", signing).Must()
		require.Equal(t, "HT-7", s.contractOf(c).Terms.Number)
		s.correctAndConfirm(c, sim.Object{"contract_no": "HT-1"})
		require.Equal(t, "HT-1", s.contractOf(c).Terms.Number)

		s.w.Advance(from.End().Add(9 * time.Hour))
		require.NotContains(t, string(cashier.Get("/tasks").Must().Body), c.Number, "nothing can be paid yet")
		s.enter(s.clerk(), c, "acceptance", acceptanceOf(1, sim.Object{"verdict": "passed"})).Must()
		s.enter(s.clerk(), c, "undo", sim.Object{"seq": 2, "why": "日期写错"}).Must()
		require.Empty(t, s.task(c, "performance").Day)
		s.enter(s.clerk(), c, "acceptance", acceptanceOf(1, sim.Object{"verdict": "passed"})).Must()
		require.Equal(t, s.contractOf(c).Stages[0].PayBy.String(), s.task(c, "performance").Day)
		s.refused(s.answer(c, "performance", "paid", nil), "purchase.unsettled")
		s.enter(cashier, c, "payment", sim.Object{"milestone": 1, "fen": 40_000_00, "voucher": "P-1"}).Must()
		require.Equal(t, procedure.Completed, c.Case.State)
		undo := sim.Object{"seq": 5, "why": "凭证号写错"}
		s.refused(s.enter(s.clerk(), c, "undo", undo), contracts.CodeSecond)
		require.False(t, s.contractOf(c).Lines[0].Reverse)
		s.refused(s.enter(s.clerk(), c, "termination", sim.Object{
			"ground": "agreement",
			"why":    "不再需要",
			"earned": 0,
		}), contracts.CodeClosed)
		s.enter(s.w.Actor(s.street, procedure.StreetHead), c, "undo", undo).Must()
		s.enter(s.clerk(), c, "payment", sim.Object{"milestone": 1, "fen": 40_000_00, "voucher": "P-7"}).Must()
	})
}

func TestSmallPurchase_AdvanceAndLatePaymentHaveTheDaysOfTheBook(t *testing.T) {
	playSmall(t, func(script scriptedSmall) {
		from := script.w.Today().AddDays(20)
		c := script.file(40_000, sim.Object{
			"version": 2,
			"quotes":  otherQuotes(41_000, 42_000),
			"from":    from.String(),
			"until":   from.String(),
		})
		script.answer(c, "approval", "agree", nil).Must()
		script.answer(c, "meeting", "agree", nil).Must()
		script.task(c, "signing")
		cashier, head := script.appointToFinance(script.street, "出纳"),
			script.w.Actor(script.street, procedure.StreetHead)
		script.answer(c, "signing", "submit", sim.Object{
			"signed_on":   script.w.Today().String(),
			"contract_no": "HT-7",
			"advance":     10_000_00,
		}).Must()
		requireTask := func(title string, milestone int, beside procedure.Role) {
			t.Helper()
			roles := slicex.Map(c.OpenTasks(), func(task cases.TaskView) procedure.Role {
				require.Equal(t, title, task.Title)
				require.Equal(t, script.contractOf(c).Stages[milestone].PayBy.String(), task.Day)
				return task.Holder.Role
			})
			require.ElementsMatch(t, []procedure.Role{procedure.StreetOffice, beside}, roles)
		}
		requireTask("复核预付款", 0, procedure.StreetHead)
		signed := script.contractOf(c)
		script.refused(script.registerContract(sim.Object{"pay_within": 30}), contracts.CodeTerms)
		signed.Terms.Milestones[0].Due = from.AddDays(-2)
		script.registerContract(sim.Object{
			"pay_within": 30,
			"milestones": signed.Terms.Milestones,
			"provider":   sim.Object{"name": signed.Terms.Provider.Name, "code": scriptedFirms[0].code},
		}).Must()
		script.w.Observe()
		require.NotEqual(t, signed.Stages[0].PayBy, script.contractOf(c).Stages[0].PayBy)
		requireTask("复核预付款", 0, procedure.StreetHead)
		script.enter(head, c, "review", sim.Object{"seq": 1, "approved": true}).Must()
		requireTask("支付", 0, procedure.StreetCashier)

		script.w.Advance(from.AddDays(50).Start().Add(9 * time.Hour))
		accepted := acceptanceOf(2, sim.Object{"verdict": "passed"})
		accepted["day"] = from.String()
		script.clerk().Post("/contracts/"+script.contractOf(c).ID+"/entries", sim.Object{"acceptance": accepted}).Must()
		script.enter(cashier, c, "payment", sim.Object{"milestone": 1, "fen": 10_000_00, "voucher": "P-1"}).Must()
		requireTask("支付", 1, procedure.StreetCashier)
		script.w.Advance(script.w.Today().AddDays(1).Start().Add(10 * time.Hour))
		var rungs []procedure.Rung
		for _, e := range sim.EventsOf[procedure.Reminded](c, procedure.TaskReminded) {
			if e.Value.Task == script.task(c, "performance").ID {
				rungs = append(rungs, e.Value.Rung)
			}
		}
		require.Equal(t, []procedure.Rung{procedure.RungRed, procedure.RungEscalate}, rungs)
		script.enter(cashier, c, "payment", sim.Object{"milestone": 2, "fen": 30_000_00, "voucher": "P-2"}).Must()
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}

func TestSmallPurchase_EndsWithItsWriteOff(t *testing.T) {
	for _, endsTask := range []bool{true, false} {
		t.Run(fmt.Sprint("ends_task=", endsTask), func(t *testing.T) {
			playSmall(t, func(s scriptedSmall) {
				from := s.w.Today().AddDays(20)
				c := s.file(40_000, sim.Object{
					"version": 2,
					"quotes":  otherQuotes(41_000, 42_000),
					"from":    from.String(),
					"until":   from.String(),
				})
				s.answer(c, "approval", "agree", nil).Must()
				s.answer(c, "meeting", "agree", nil).Must()
				s.task(c, "signing")
				s.answer(c, "signing", "submit", sim.Object{
					"signed_on":   s.w.Today().String(),
					"contract_no": "HT-8",
					"advance":     10_000_00,
				}).Must()
				review := func(seq any) {
					entry := sim.Object{"review": sim.Object{"seq": seq, "approved": true}, "ends_task": endsTask}
					s.w.Actor(s.street, procedure.StreetHead).Post("/contracts/"+s.contractOf(c).ID+"/entries", entry).
						Must()
					s.w.Observe()
				}
				review(1)
				s.enter(s.clerk(), c, "payment", sim.Object{"milestone": 1, "fen": 10_000_00, "voucher": "P-1"}).Must()
				s.w.Advance(from.AddDays(1).Start().Add(9 * time.Hour))
				s.enter(s.clerk(), c, "acceptance", acceptanceOf(2, sim.Object{
					"verdict": "reduced",
					"fen":     4_000_00,
					"why":     "只做了一成",
				})).Must()
				require.Equal(t, "收回款项", s.task(c, "performance").Title)

				s.enter(s.clerk(), c, "write_off", sim.Object{"fen": s.contractOf(c).Back, "why": "两次催收，对方已经注销"}).Must()
				review(s.contractOf(c).Lines[0].Seq)
				if !endsTask {
					s.answer(c, "performance", "paid", nil).Must()
				}
				require.Equal(t, procedure.Completed, c.Case.State)
				require.Contains(t, c.Case.Result, "核销")
			})
		})
	}
}

// signGrant returns a project of 50,000 yuan whose first instalment of 25,000 is paid and whose midterm review is open,
// and its last day. Its agreement is registered without a credit code, unless the client registers it itself.
func (s *scriptedTender) signGrant(registers bool) (*sim.Case, calendar.Date) {
	s.w.HasCorrections = true // turns off the invariants of the model, which knows only its own proposals
	s.w.Actor(s.street, procedure.StreetHead)
	from, community := s.w.Today().AddDays(60), s.w.CommunitiesOf(s.street)[0].Code
	mid, until := from.AddDays(20), from.AddDays(60)
	c := sim.MustFile(s.clerk(), "grant", sampleform.Override(sim.Object{
		"version":    2,
		"title":      "公益创投",
		"needs":      []sim.Object{{"community": community, "field": "为老", "text": "独居老人没有人说话"}},
		"budget":     60_000_00,
		"source":     "社区公益金",
		"ceiling":    50_000_00,
		"expected":   2,
		"conditions": "依法登记。",
		"from":       from.String(),
		"until":      until.String(),
		"criteria":   []sim.Object{{"name": "切合需求", "most": 100}},
	}, s.filing))
	s.answer(c, "approval", "agree", nil).Must()
	s.answer(c, "notice", "publish", sim.Object{"last": s.w.Today().AddDays(20).String()}).Must()
	s.answer(c, "screening", "submit", sim.Object{"proposals": proposalRows(2)}).Must()
	s.answer(c, "review", "submit", sim.Object{
		"judges": []sim.Object{{"name": "评一"}, {"name": "评二"}, {"name": "评三"}},
		"sheets": proposalSheets("90"),
	}).Must()
	s.answer(c, "selection", "submit", sim.Object{
		"grants": []sim.Object{
			{"name": "示例-甲", "points": "90.00", "fen": 50_000_00},
			{"name": "示例-乙", "points": "80.00", "fen": 0},
		},
	}).Must()
	s.answer(c, "decision", "agree", nil).Must()
	s.answer(c, "objections", "agree", sim.Object{"answers": "没有异议。"}).Must()
	s.task(c, "result")
	sim.SendAnswer(c, "result", "publish", sim.Reply{Opinion: "公布。", Attach: true}).Must()

	project := s.w.Case(sim.EventsOf[procedure.Child](c, procedure.ChildOpened)[0].Value.Case)
	s.answer(project, "agreement", "submit", sim.Object{
		"communities": []string{community},
		"from":        from.String(),
		"until":       until.String(),
		"mid":         mid.String(),
		"first":       25_000_00,
		"second":      15_000_00,
		"rest":        10_000_00,
	}).Must()
	if registers {
		s.registerContract(sim.Object{
			"number":     "XY-1",
			"pay_within": 30,
			"provider":   sim.Object{"name": "示例-甲", "code": scriptedFirms[0].code},
		}).Must()
		require.Equal(s, scriptedFirms[0].code, s.contractOf(project).Terms.Provider.Code)
	}
	s.enter(s.clerk(), project, "payment", sim.Object{"milestone": 1, "fen": 25_000_00, "voucher": "P-1"}).Must()
	s.w.Advance(mid.Start().Add(9 * time.Hour))
	return project, until
}

func TestGrant_EachFactIsEnteredOnce(t *testing.T) {
	for _, client := range []string{"console", "book first", "case first"} {
		t.Run(client, func(t *testing.T) {
			playTender(t, func(script *scriptedTender) {
				once := client == "console"
				c, until := script.signGrant(!once)
				require.Equal(t, []string{"中期款"}, script.contractOf(c).AcceptedInCase)
				reduced := acceptanceOf(2, sim.Object{"verdict": "reduced", "fen": 14_000_00, "why": "少办一场"})
				if client == "book first" {
					script.enter(script.clerk(), c, "acceptance", reduced).Must()
				}
				if once {
					held, midterm := script.w.Today(), script.task(c, "midterm").ID
					script.w.Advance(script.w.Today().AddDays(2).Start().Add(9 * time.Hour))
					script.clerk().Post("/tasks/"+midterm+"/actions", sim.Object{
						"action":   "answer",
						"answer":   "agree",
						"opinion":  "进度正常。",
						"happened": sim.Object{"day": held.String(), "reason": "评估以后出差"},
					}).Must()

					script.w.Observe()
					require.Contains(t, script.contractOf(c).Lines[0].Text, held.Long())
					for _, day := range []calendar.Date{held.AddDays(1), held} {
						script.clerk().Post("/cases/"+c.Number+"/corrections", sim.Object{
							"opinions": []sim.Object{{"task": midterm, "day": day.String(), "text": "进度正常。"}},
							"reason":   "日期写错了。",
							"files":    []string{script.clerk().Attach()},
						}).Must()
						script.w.Observe()
						sim.ConfirmCorrection(c)
						require.Contains(t, script.contractOf(c).Lines[0].Text, day.Long())
						require.Equal(t, script.contractOf(c).Stages[1].PayBy.String(), script.task(c, "second").Day)
					}
				} else {
					script.answer(c, "midterm", "agree", nil).Must()
				}
				if client == "case first" {
					require.False(t,
						script.enter(script.clerk(), c, "acceptance", acceptanceOf(2, sim.Object{"verdict": "rework"})).
							OK(),
					)
					require.EqualValues(t, 15_000_00, script.contractOf(c).Stages[1].Accepted,
						"a refused entry replaces nothing")
					script.enter(script.clerk(), c, "acceptance", reduced).Must()
				}
				second := script.contractOf(c).Stages[1]
				require.Equal(t, once, second.Accepted == 15_000_00)
				require.Equal(t, second.PayBy.String(), script.task(c, "second").Day)
				script.enter(script.clerk(), c, "payment", sim.Object{
					"milestone": 2,
					"fen":       second.Accepted,
					"voucher":   "P-2",
				}).
					Must()

				script.w.Advance(until.End().Add(9 * time.Hour))
				script.answer(c, "opinion", procedure.Satisfied, nil).Must()
				script.enter(script.clerk(), c, "acceptance", acceptanceOf(3, sim.Object{"verdict": "passed"})).Must()
				require.Empty(t, script.contractOf(c).Dues, "the last instalment waits for the settlement")
				if !once {
					script.enter(script.clerk(), c, "settlement", sim.Object{"spent": 45_000_00, "text": "票据已核对"}).
						Must()
				}
				script.answer(c, "settlement", "submit", sim.Object{"spent": 45_000_00}).Must()
				script.enter(script.clerk(), c, "undo", sim.Object{
					"seq": script.contractOf(c).Lines[0].Seq,
					"why": "金额写错",
				}).Must()
				script.refused(script.answer(c, "correction", "publish", sim.Object{}), "project.unsettled")
				script.enter(script.clerk(), c, "settlement", sim.Object{"spent": 30_000_00, "text": "票据已核对"}).Must()
				script.refused(script.answer(c, "rest", "paid", nil), "purchase.correction_due")
				script.answer(c, "correction", "publish", sim.Object{}).Must()
				require.Equal(t, []string{"refund"}, sim.OpenStageNames(c)[:1])
				back := script.contractOf(c)
				require.Equal(t, second.Accepted-5_000_00, back.Back)
				require.Equal(t, back.Dues[0].Day, script.task(c, "refund").Day)

				script.enter(script.clerk(), c, "write_off", sim.Object{"fen": back.Back, "why": "两次催收，对方已经注销"}).Must()
				review := sim.Object{
					"review":    sim.Object{"seq": script.contractOf(c).Lines[0].Seq, "approved": true},
					"ends_task": once,
				}
				script.w.Actor(script.street, procedure.StreetHead).Post("/contracts/"+back.ID+"/entries", review).
					Must()
				script.w.Observe()
				require.Equal(t, once, c.At("closing"))
				if !once {
					script.answer(c, "refund", "written_off", nil).Must()
				}
				script.answer(c, "closing", "publish", nil).Must()
				require.Contains(t, c.Case.Result, "已经核销或者转追偿")
				require.Contains(t, c.Case.Result, "支出 30,000.00 元")
			})
		})
	}
}
