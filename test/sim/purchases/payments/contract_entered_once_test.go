package payments

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/sampleform"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

// appointWithoutDuties appoints somebody to a new post without a level or duties, such as the staff import creates.
func appointWithoutDuties(s *purchases.ScriptedTender, unit string) *sim.Actor {
	a := s.W.NewPerson(unit, procedure.Member)
	var post struct{ ID string }
	s.W.Admin.Post("/post-types", sim.Object{"title": "科员" + a.User}).Into(&post)
	a.PostID = s.W.RequestPost(sim.Object{
		"custom": post.ID,
		"from":   s.W.Today().String(),
		"unit":   unit,
		"user":   a.User,
	})
	s.W.Actors = append(s.W.Actors, a)
	return a
}

func TestContract_EachFactIsEnteredOnce(t *testing.T) {
	purchases.PlayTender(t, func(s *purchases.ScriptedTender) {
		first, last := s.SignHalves()
		cashier := s.AppointToFinance(s.Street, "出纳")
		require.Equal(t, "HT-1", s.ContractOf(s.C).Terms.Number)
		pay := func(milestone int, fen int64, voucher string) *sim.Response {
			return s.Enter(cashier, s.C, "payment", sim.Object{
				"milestone": milestone,
				"fen":       fen,
				"voucher":   voucher,
				"invoice":   "F" + voucher,
			})
		}
		pay(1, 360_000_00, "P-1").Must()

		s.Hear(first, procedure.Dissatisfied, "半年没有人上门")
		nothing := purchases.AcceptanceOf(2, sim.Object{"verdict": "reduced", "fen": 0, "why": "没有提供服务"})
		require.Equal(t, 403, s.Enter(cashier, s.C, "acceptance", nothing).Status)
		require.False(t, slices.ContainsFunc(s.ContractOf(s.C).Dues, func(d contracts.Due) bool { return d.Late }),
			"验收 has time")
		s.Enter(s.Clerk(), s.C, "acceptance", nothing).Must()
		require.False(t, s.C.At("accepted") || s.C.At("payment"), "nothing is left to confirm or to pay")
		sim.RequireWords(t, s.Public("/cg/"+s.C.Number), "450,000.00 元减为 0.00 元", "不满意，半年没有人上门")

		s.Hear(last, procedure.Satisfied, "")
		s.Enter(s.Clerk(), s.C, "acceptance", purchases.AcceptanceOf(3, sim.Object{"verdict": "passed"})).Must()
		require.Contains(t, string(cashier.Get("/tasks").Must().Body), s.C.Number)
		s.Refused(pay(3, 270_000_00, "P-2"), "contract.above")
		pay(3, 90_000_00, "P-2").Must()
		require.False(t, s.C.At("payment"))
		s.Enter(cashier, s.C, "undo", sim.Object{"seq": s.ContractOf(s.C).Lines[0].Seq, "why": "凭证号写错"}).Must()
		pay(3, 90_000_00, "P-3").Must()
		require.Equal(t, procedure.StreetOffice, s.Task(s.C, "correction").Holder.Role)
		s.Answer(s.C, "correction", "publish", sim.Object{}).Must()
		s.Answer(s.C, "archive", "submit", nil).Must()
		require.Equal(t, procedure.Completed, s.C.Case.State)
		stages := slicex.Map(sim.EventsOf[procedure.Entered](s.C, procedure.StageEntered),
			func(e sim.Payload[procedure.Entered]) string { return e.Value.Stage })
		require.Equal(t, []string{
			"signed", "contract_notice", "opinion", "accepted", "payment", "opinion", "accepted", "payment", "archive",
			"correction",
		}, stages[slices.Index(stages, "signed"):])
		s.AppointToFinance(s.Street, "会计").Get("/cases/" + s.C.Number).Must()
		require.Equal(t, 404,
			s.W.Appoint(s.W.Streets[1].Code, procedure.StreetCashier).Get("/contracts/"+s.ContractOf(s.C).ID).Status)
	})
}

func TestContract_IsArchivedOnceItsDebtIsWrittenOff(t *testing.T) {
	purchases.PlayTender(t, func(s *purchases.ScriptedTender) { // the street has no cashier
		first, last := s.SignHalves()
		s.Enter(s.Clerk(), s.C, "payment", sim.Object{"milestone": 1, "fen": 360_000_00, "voucher": "P-1"}).Must()
		s.Hear(first, procedure.Dissatisfied, "常常晚到")
		s.Enter(s.Clerk(), s.C, "acceptance", purchases.AcceptanceOf(2, sim.Object{"verdict": "passed"})).Must()
		require.Contains(t, s.ContractOf(s.C).Lines[0].Warnings[0].Message, "常常晚到")
		s.Enter(s.Clerk(), s.C, "payment", sim.Object{"milestone": 2, "fen": 270_000_00, "voucher": "P-2"}).Must()
		s.Hear(last, procedure.Dissatisfied, "已经停业")
		s.Enter(s.Clerk(), s.C, "acceptance", purchases.AcceptanceOf(3, sim.Object{
			"verdict": "reduced",
			"fen":     0,
			"why":     "已经停业",
		})).Must()
		s.Refused(s.Answer(s.C, "archive", "submit", nil), "purchase.unsettled")

		s.Enter(s.Clerk(), s.C, "write_off", sim.Object{"fen": 180_000_00, "why": "两次催收，对方已经注销"}).Must()
		review := sim.Object{"seq": s.ContractOf(s.C).Lines[0].Seq, "approved": true}
		require.False(t, s.Enter(s.Clerk(), s.C, "review", review).OK())
		s.Refused(s.Answer(s.C, "archive", "submit", nil), "purchase.unsettled")
		s.Enter(s.W.Actor(s.Street, procedure.StreetHead), s.C, "review", review).Must()
		s.Answer(s.C, "archive", "submit", nil).Must()
	})
}

func TestSmallPurchase_IsFiledByWhoeverNeedsIt(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		community := s.W.CommunitiesOf(s.Street)[0].Code
		cashier := s.AppointToFinance(s.Street, "出纳")
		require.False(t, appointWithoutDuties(s.ScriptedTender, sim.DistrictCode+"-CZJ").Post("/cases",
			sim.Object{"kind": "small-purchase", "form": s.Form(800, nil)}).OK())
		filers := []*sim.Actor{
			s.W.Actor(community, procedure.CommunityDirector),
			s.W.Actor(s.Street, procedure.StreetParty),
			appointWithoutDuties(s.ScriptedTender, s.Street),
			appointWithoutDuties(s.ScriptedTender, community),
		}

		for i, by := range filers {
			c := sim.MustFile(by, "small-purchase", s.Form(800, nil))
			s.Answer(c, "approval", "agree", nil).Must()
			require.Equal(t, by.Role, s.Task(c, "acceptance").Holder.Role)
			s.Accept(c, 800).Must()

			paid := sim.Object{
				"paid_on": s.W.Today().String(),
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

			s.W.Observe()
			require.Equal(t, procedure.Completed, c.Case.State)
			require.Equal(t, i > 0, s.Clerk().Get("/cases/"+c.Number).Mentions("invoice.repeated"))
		}

		own := sim.MustFile(cashier, "small-purchase", s.Form(700, nil))
		s.Answer(own, "approval", "agree", nil).Must()
		require.Equal(t, procedure.StreetOffice, s.Task(own, "acceptance").Holder.Role, "who pays does not accept")
		s.Refuses("small.limit", 298_400, sim.Object{"quotes": purchases.OtherQuotes(299_000, 299_500)})
	})
}

func TestSmallPurchase_SigningRegistersAndFollowsACorrection(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		from := s.W.Today().AddDays(20)
		c := s.File(40_000, sim.Object{
			"quotes": purchases.OtherQuotes(41_000, 42_000),
			"from":   from.String(),
			"until":  from.String(),
		})
		s.Answer(c, "approval", "agree", nil).Must()
		s.Answer(c, "meeting", "agree", nil).Must()
		s.Task(c, "signing")
		signing := sim.Object{"signed_on": s.W.Today().String(), "contract_no": "HT-7"}
		cashier := s.AppointToFinance(s.Street, "出纳")
		s.Answer(c, "signing", "submit", signing).Must()
		require.Equal(t, "HT-7", s.ContractOf(c).Terms.Number)
		s.CorrectAndConfirm(c, sim.Object{"contract_no": "HT-1"})
		require.Equal(t, "HT-1", s.ContractOf(c).Terms.Number)

		s.W.Advance(from.End().Add(9 * time.Hour))
		require.NotContains(t, string(cashier.Get("/tasks").Must().Body), c.Number, "nothing can be paid yet")
		s.Enter(s.Clerk(), c, "acceptance", purchases.AcceptanceOf(1, sim.Object{"verdict": "passed"})).Must()
		s.Enter(s.Clerk(), c, "undo", sim.Object{"seq": 2, "why": "日期有误"}).Must()
		require.Empty(t, s.Task(c, "performance").Day)
		s.Enter(s.Clerk(), c, "acceptance", purchases.AcceptanceOf(1, sim.Object{"verdict": "passed"})).Must()
		require.Equal(t, s.ContractOf(c).Stages[0].PayBy.String(), s.Task(c, "performance").Day)
		s.Refused(s.Answer(c, "performance", "paid", nil), "purchase.unsettled")
		s.Enter(cashier, c, "payment", sim.Object{"milestone": 1, "fen": 40_000_00, "voucher": "P-1"}).Must()
		require.Equal(t, procedure.Completed, c.Case.State)
		undo := sim.Object{"seq": 5, "why": "凭证号写错"}
		s.Refused(s.Enter(s.Clerk(), c, "undo", undo), contracts.CodeSecond)
		require.False(t, s.ContractOf(c).Lines[0].Reverse)
		s.Refused(s.Enter(s.Clerk(), c, "termination", sim.Object{
			"ground": "agreement",
			"why":    "不再需要",
			"earned": 0,
		}), contracts.CodeClosed)
		s.Enter(s.W.Actor(s.Street, procedure.StreetHead), c, "undo", undo).Must()
		s.Enter(s.Clerk(), c, "payment", sim.Object{"milestone": 1, "fen": 40_000_00, "voucher": "P-7"}).Must()

		inBook := sim.Object{"renumbering": sim.Object{"number": "HT-17", "why": "写错"}}
		s.Refused(s.Clerk().Post("/contracts/"+s.ContractOf(c).ID+"/entries", inBook), contracts.CodePurchase)
		s.CorrectAndConfirm(c, sim.Object{"contract_no": "HT-17"}, procedure.StreetHead)
		require.Equal(t, "HT-17", s.ContractOf(c).Terms.Number)
	})
}

func TestSmallPurchase_AdvanceAndLatePaymentHaveTheDaysOfTheBook(t *testing.T) {
	purchases.PlaySmall(t, func(script purchases.ScriptedSmall) {
		from := script.W.Today().AddDays(20)
		c := script.File(40_000, sim.Object{
			"quotes": purchases.OtherQuotes(41_000, 42_000),
			"from":   from.String(),
			"until":  from.String(),
		})
		script.Answer(c, "approval", "agree", nil).Must()
		script.Answer(c, "meeting", "agree", nil).Must()
		script.Task(c, "signing")
		cashier, head := script.AppointToFinance(script.Street, "出纳"),
			script.W.Actor(script.Street, procedure.StreetHead)
		script.Answer(c, "signing", "submit", sim.Object{
			"signed_on":   script.W.Today().String(),
			"contract_no": "HT-7",
			"advance":     10_000_00,
		}).Must()
		requireTask := func(title string, milestone int, beside procedure.Role) {
			t.Helper()
			roles := slicex.Map(c.OpenTasks(), func(task cases.TaskView) procedure.Role {
				if beside == procedure.StreetHead && task.Holder.Role != beside {
					require.Equal(t, "等待负责人复核", task.Title)
				} else {
					require.Equal(t, title, task.Title)
				}
				require.Equal(t, script.ContractOf(c).Stages[milestone].PayBy.String(), task.AsOwed().Day)
				return task.Holder.Role
			})
			require.ElementsMatch(t, []procedure.Role{procedure.StreetOffice, beside}, roles)
		}
		requireTask("复核合同", 0, procedure.StreetHead)
		require.NotContains(t, string(head.Get("/cases/"+c.Number).Must().Body), "payment.own_approval")
		signed := script.ContractOf(c)
		script.Refused(script.RegisterContract(sim.Object{"pay_within": 30}), contracts.CodeTerms)
		signed.Terms.Milestones[0].Due = from.AddDays(-2)
		script.RegisterContract(sim.Object{
			"pay_within": 30,
			"milestones": signed.Terms.Milestones,
			"provider":   sim.Object{"name": signed.Terms.Provider.Name, "code": purchases.ScriptedFirms[0].Code},
		}).Must()
		script.W.Observe()
		require.NotEqual(t, signed.Stages[0].PayBy, script.ContractOf(c).Stages[0].PayBy)
		requireTask("复核合同", 0, procedure.StreetHead)
		script.Enter(head, c, "review", sim.Object{"seq": 1, "approved": true}).Must()
		requireTask("支付", 0, procedure.StreetCashier)

		script.W.Advance(from.AddDays(50).Start().Add(9 * time.Hour))
		accepted := purchases.AcceptanceOf(2, sim.Object{"verdict": "passed"})
		accepted["day"] = from.String()
		script.Clerk().Post("/contracts/"+script.ContractOf(c).ID+"/entries", sim.Object{"acceptance": accepted}).Must()
		script.Enter(cashier, c, "payment", sim.Object{"milestone": 1, "fen": 10_000_00, "voucher": "P-1"}).Must()
		requireTask("支付", 1, procedure.StreetCashier)
		require.Empty(t, script.Task(c, "performance").Card, "the payer has the next working day")
		script.W.Advance(sim.AtHour(sim.AddWorkingDays(script.W.Today(), 2), 10))
		var rungs []procedure.Rung
		for _, e := range sim.EventsOf[procedure.Reminded](c, procedure.TaskReminded) {
			if e.Value.Task == script.Task(c, "performance").ID {
				rungs = append(rungs, e.Value.Rung)
			}
		}
		require.Equal(t, []procedure.Rung{procedure.RungRed, procedure.RungEscalate}, rungs)
		script.Enter(cashier, c, "payment", sim.Object{"milestone": 2, "fen": 30_000_00, "voucher": "P-2"}).Must()
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}

func TestSmallPurchase_EndsWithItsWriteOff(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		from := s.W.Today().AddDays(20)
		c := s.File(40_000, sim.Object{
			"quotes": purchases.OtherQuotes(41_000, 42_000),
			"from":   from.String(),
			"until":  from.String(),
		})
		s.Answer(c, "approval", "agree", nil).Must()
		s.Answer(c, "meeting", "agree", nil).Must()
		s.Task(c, "signing")
		s.Answer(c, "signing", "submit", sim.Object{
			"signed_on":   s.W.Today().String(),
			"contract_no": "HT-8",
			"advance":     10_000_00,
		}).Must()
		review := func(seq any) {
			entry := sim.Object{"review": sim.Object{"seq": seq, "approved": true}}
			s.W.Actor(s.Street, procedure.StreetHead).Post("/contracts/"+s.ContractOf(c).ID+"/entries", entry).
				Must()
			s.W.Observe()
		}
		review(1)
		s.Enter(s.Clerk(), c, "payment", sim.Object{"milestone": 1, "fen": 10_000_00, "voucher": "P-1"}).Must()
		s.W.Advance(from.AddDays(1).Start().Add(9 * time.Hour))
		s.Enter(s.Clerk(), c, "acceptance", purchases.AcceptanceOf(2, sim.Object{
			"verdict": "reduced",
			"fen":     4_000_00,
			"why":     "只做了一成",
		})).Must()
		require.Equal(t, "收回款项", s.Task(c, "performance").Title)

		s.Enter(s.Clerk(), c, "write_off", sim.Object{"fen": s.ContractOf(c).Back, "why": "两次催收，对方已经注销"}).Must()
		review(s.ContractOf(c).Lines[0].Seq)
		require.Equal(t, procedure.Completed, c.Case.State)
		require.Contains(t, c.Case.Result, "核销")
	})
}

// signGrant returns a project of 50,000 yuan whose first instalment of 25,000 is paid and whose midterm review is open,
// and its last day. Its agreement is registered without a credit code, unless the client registers it itself.
func signGrant(s *purchases.ScriptedTender, registers bool) (*sim.Case, calendar.Date) {
	s.W.HasCorrections = true // turns off the invariants of the model, which knows only its own proposals
	s.W.Actor(s.Street, procedure.StreetHead)
	from, community := s.W.Today().AddDays(60), s.W.CommunitiesOf(s.Street)[0].Code
	mid, until := from.AddDays(20), from.AddDays(60)
	c := sim.MustFile(s.Clerk(), "grant", sampleform.Override(sim.Object{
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
	}, s.Filing))
	s.Answer(c, "approval", "agree", nil).Must()
	s.Answer(c, "notice", "publish", sim.Object{"last": s.W.Today().AddDays(20).String()}).Must()
	s.Answer(c, "screening", "submit", sim.Object{"proposals": purchases.ProposalRows(2)}).Must()
	s.Answer(c, "review", "submit", sim.Object{
		"judges": []sim.Object{{"name": "评一"}, {"name": "评二"}, {"name": "评三"}},
		"sheets": purchases.ProposalSheets("90"),
	}).Must()
	s.Answer(c, "selection", "submit", sim.Object{
		"grants": []sim.Object{
			{"name": "示例-甲", "points": "90.00", "fen": 50_000_00},
			{"name": "示例-乙", "points": "80.00", "fen": 0},
		},
	}).Must()
	s.Answer(c, "decision", "agree", nil).Must()
	s.Answer(c, "objections", "agree", sim.Object{"answers": "没有异议。"}).Must()

	project := s.W.Case(sim.EventsOf[procedure.Child](c, procedure.ChildOpened)[0].Value.Case)
	s.Answer(project, "agreement", "submit", sim.Object{
		"communities": []string{community},
		"from":        from.String(),
		"until":       until.String(),
		"mid":         mid.String(),
		"first":       25_000_00,
		"second":      15_000_00,
		"rest":        10_000_00,
	}).Must()
	if registers {
		s.RegisterContract(sim.Object{
			"number":     "XY-1",
			"pay_within": 30,
			"provider":   sim.Object{"name": "示例-甲", "code": purchases.ScriptedFirms[0].Code},
		}).Must()
		require.Equal(s, purchases.ScriptedFirms[0].Code, s.ContractOf(project).Terms.Provider.Code)
	}
	s.Enter(s.Clerk(), project, "payment", sim.Object{"milestone": 1, "fen": 25_000_00, "voucher": "P-1"}).Must()
	s.W.Advance(mid.Start().Add(9 * time.Hour))
	return project, until
}

func TestGrant_EachFactIsEnteredOnce(t *testing.T) {
	for _, client := range []string{"console", "book first", "case first"} {
		t.Run(client, func(t *testing.T) {
			purchases.PlayTender(t, func(script *purchases.ScriptedTender) {
				once := client == "console"
				c, until := signGrant(script, !once)
				require.Equal(t, []string{"中期款"}, script.ContractOf(c).AcceptedInCase)
				reduced := purchases.AcceptanceOf(2, sim.Object{"verdict": "reduced", "fen": 14_000_00, "why": "少办一场"})
				if client == "book first" {
					script.Enter(script.Clerk(), c, "acceptance", reduced).Must()
				}
				if once {
					held, midterm := script.W.Today(), script.Task(c, "midterm").ID
					script.W.Advance(script.W.Today().AddDays(2).Start().Add(9 * time.Hour))
					script.Clerk().Post("/tasks/"+midterm+"/actions", sim.Object{
						"action":   "answer",
						"answer":   "agree",
						"opinion":  "进度正常。",
						"happened": sim.Object{"day": held.String(), "reason": "评估以后出差"},
					}).Must()

					script.W.Observe()
					require.Contains(t, script.ContractOf(c).Lines[0].Text, held.Long())
					for _, day := range []calendar.Date{held.AddDays(1), held} {
						script.Clerk().Post("/cases/"+c.Number+"/corrections", sim.Object{
							"opinions": []sim.Object{{"task": midterm, "day": day.String(), "text": "进度正常。"}},
							"reason":   "日期写错了。",
							"files":    []string{script.Clerk().Attach()},
						}).Must()
						script.W.Observe()
						sim.ConfirmCorrection(c)
						require.Contains(t, script.ContractOf(c).Lines[0].Text, day.Long())
						require.Equal(t, script.ContractOf(c).Stages[1].PayBy.String(), script.Task(c, "second").Day)
					}
				} else {
					script.Answer(c, "midterm", "agree", nil).Must()
				}
				if client == "case first" {
					require.False(t,
						script.Enter(script.Clerk(), c, "acceptance",
							purchases.AcceptanceOf(2, sim.Object{"verdict": "rework"})).OK(),
					)
					require.EqualValues(t, 15_000_00, script.ContractOf(c).Stages[1].Accepted,
						"a refused entry replaces nothing")
					script.Enter(script.Clerk(), c, "acceptance", reduced).Must()
				}
				second := script.ContractOf(c).Stages[1]
				require.Equal(t, once, second.Accepted == 15_000_00)
				require.Equal(t, second.PayBy.String(), script.Task(c, "second").Day)
				script.Enter(script.Clerk(), c, "payment", sim.Object{
					"milestone": 2,
					"fen":       second.Accepted,
					"voucher":   "P-2",
				}).
					Must()

				script.W.Advance(until.End().Add(9 * time.Hour))
				script.Answer(c, "opinion", procedure.Satisfied, nil).Must()
				script.Enter(script.Clerk(), c, "acceptance",
					purchases.AcceptanceOf(3, sim.Object{"verdict": "passed"})).Must()
				require.Empty(t, script.ContractOf(c).Dues, "the last instalment waits for the settlement")
				if !once {
					script.Enter(script.Clerk(), c, "settlement", sim.Object{"spent": 45_000_00, "text": "票据已核对"}).
						Must()
				}
				script.Answer(c, "settlement", "submit", sim.Object{"spent": 45_000_00}).Must()
				script.Enter(script.Clerk(), c, "undo", sim.Object{
					"seq": script.ContractOf(c).Lines[0].Seq,
					"why": "金额写错",
				}).Must()
				script.Refused(script.Answer(c, "correction", "publish", sim.Object{}), "project.unsettled")
				script.Enter(script.Clerk(), c, "settlement", sim.Object{"spent": 30_000_00, "text": "票据已核对"}).Must()
				script.Refused(script.Answer(c, "rest", "paid", nil), "purchase.correction_due")
				script.Answer(c, "correction", "publish", sim.Object{}).Must()
				require.Equal(t, []string{"refund"}, sim.OpenStageNames(c)[:1])
				back := script.ContractOf(c)
				require.Equal(t, second.Accepted-5_000_00, back.Back)
				require.Equal(t, back.Dues[0].Day, script.Task(c, "refund").Day)

				script.Enter(script.Clerk(), c, "write_off", sim.Object{"fen": back.Back, "why": "两次催收，对方已经注销"}).Must()
				review := sim.Object{"seq": script.ContractOf(c).Lines[0].Seq, "approved": true}
				script.Enter(script.W.Actor(script.Street, procedure.StreetHead), c, "review", review).Must()
				require.True(t, c.At("closing"))

				script.Answer(c, "closing", "publish", nil).Must()
				require.Contains(t, c.Case.Result, "已核销或转追偿")
				require.Contains(t, c.Case.Result, "支出 30,000.00 元")
			})
		})
	}
}
