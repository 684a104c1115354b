package admissions

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/cases"
	"gongzhi/internal/notify"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/server/admissions"
	"gongzhi/test/filetest"
	"gongzhi/test/sim"
)

// refuse files a community's refusal of work.
func refuse(w *sim.World, community, assigner string) *sim.Case {
	return sim.MustFile(w.Actor(community, procedure.CommunityDirector), refusal.Kind, sim.Object{
		"matter":     "汛期转移低洼地带群众",
		"department": assigner,
	})
}

func setAside(c *sim.Case, by *sim.Actor) *sim.Response {
	return c.Act(by, sim.Object{"action": procedure.ActSetAside, "opinion": "该项工作在协助清单内"})
}

// whatFollows is how a message about a refusal that was set aside ends.
const whatFollows = "社区应当办理。理由：该项工作在协助清单内。"

func admissionOffice(w *sim.World) *sim.Actor {
	return w.Actor(sim.SocialWorkOffice, procedure.AdmissionOffice)
}

// checkPublicly returns the page that somebody without an account gets for a receipt's number and code.
func checkPublicly(w *sim.World, number, code string) *httptest.ResponseRecorder {
	page := httptest.NewRecorder()
	w.Program.Handler.ServeHTTP(page, httptest.NewRequest(http.MethodGet, urlpath.ReceiptCheckOf(number, code), nil))
	return page
}

// firstCheckCode returns the check code of the first receipt of a case.
func firstCheckCode(c *sim.Case) string {
	for _, e := range c.Events {
		if e.Type == procedure.ReceiptIssued {
			return e.Hash
		}
	}
	return ""
}

// requireSetAside requires that the case's head, the paper and the public check say by whom and when, and that the
// record still verifies.
func requireSetAside(t *testing.T, c *sim.Case) {
	t.Helper()
	w := c.W
	c.Refresh()
	office, day := sim.EventsOf[procedure.Overruled](c, procedure.ReceiptSetAside)[0].Value.Office, w.Today()
	when := fmt.Sprintf("%d年%d月%d日", day.Year, day.Month, day.Day)

	require.NotEmpty(t, office)
	require.Equal(t, procedure.Completed, c.Case.State)
	require.Equal(t, "拒绝已被撤销", c.Case.StateName)
	sim.RequireWords(t, c.Sentence.Text, "拒绝已被撤销", office, when)
	sim.ReadPaper(t, sim.ApplicantOf(c), c, "receipt", "不再有效", office, when, "该项工作在协助清单内")

	page := checkPublicly(w, c.Number, firstCheckCode(c)).Body.String()
	sim.RequireWords(t, page, "不再有效", office, when)
	require.NotContains(t, page, "该项工作在协助清单内", "the reason is for those who see the case")
	require.True(t, w.Auditor.Get("/cases/"+c.Number+"/verify").Must().Mentions(`"ok":true`))
}

// requireTold requires that each of some people has a copy that contains words.
func requireTold(t *testing.T, words string, people ...*sim.Actor) {
	t.Helper()
	for _, a := range people {
		require.Contains(t, fmt.Sprint(sim.MessagesOf(a, notify.Copied)), words, a.Unit)
	}
}

// TestRefusalSeeds plays seeds that together reach both answers of the unit and of the office.
func TestRefusalSeeds(t *testing.T) {
	t.Parallel()
	reached := sim.Coverage{}
	for seed := range uint64(6) {
		model := refusalModel()
		model.Mixed = sim.IsMixedSeed(seed)
		model.Silent = sim.IsSilentSeed(seed)
		r, err := sim.OnSQLite(t.Context(), seed, model)
		sim.RequireSound(t, r, err)
		for key, n := range r.Coverage {
			reached[key] += n
		}
	}

	for _, key := range []string{"response/stop", "response/dispute", "ruling/uphold", "ruling/set_aside"} {
		require.Positive(t, reached["refusal/"+key], key)
	}
}

func TestASilentDepartmentEndsARefusalWithoutADelay(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		c := refuse(w, "0101", sim.StatisticsBureau)
		clerk := w.Actor(sim.StatisticsBureau, procedure.DepartmentClerk)
		require.Equal(t, []string{"response"}, sim.OpenStageNames(c))
		requireTold(t, "回执即时生效", admissionOffice(w), w.Holders("", procedure.Supervision)[0])
		require.True(t, clerk.Get("/tasks?box=todo").Must().Mentions(sim.OpenTask(c, "response").ID))
		require.Len(t, sim.MessagesOf(clerk, notify.Opened), 1)
		sim.RequireWords(t, c.Sentence.Text, "已生效", "异议期")

		passWorkingDays(w, 4)
		require.Equal(t, procedure.Completed, c.Case.State)
		require.Contains(t, c.Case.Result, "未在期限内提出异议")
		require.Contains(t, c.Case.Result, "向准入办反映")
		requireTold(t, "向准入办反映", clerk)
		require.False(t, c.Case.WasLate)
		require.Empty(t, sim.EventsOf[procedure.Reminded](c, procedure.TaskReminded))
	})
}

func TestARefusalReachesTheHeadOrWaitsForSomebody(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		head := sim.AppointOnly(w, sim.StatisticsBureau, procedure.DepartmentHead)
		before := refuse(w, "0101", sim.StatisticsBureau)
		sim.DismissAll(w, sim.StatisticsBureau, procedure.DepartmentClerk)
		after := refuse(w, "0101", sim.StatisticsBureau)
		for _, c := range []*sim.Case{before, after} {
			require.True(t, head.Get("/tasks?box=todo").Must().Mentions(c.Number))
		}

		clerk := w.Appoint(sim.StatisticsBureau, procedure.DepartmentClerk)
		for _, c := range []*sim.Case{before, after} {
			require.True(t, clerk.Get("/tasks?box=todo").Must().Mentions(c.Number))
			require.False(t, head.Get("/tasks?box=todo").Must().Mentions(c.Number))
		}

		sim.DismissAll(w, sim.StatisticsBureau, procedure.DepartmentClerk)
		passWorkingDays(w, 4)
		requireTold(t, "请停止布置", head)

		sim.DismissAll(w, sim.StatisticsBureau, procedure.DepartmentHead)
		c := refuse(w, "0101", sim.StatisticsBureau)
		passWorkingDays(w, 10)
		require.True(t, c.Case.Unmanned)

		successor := w.Appoint(sim.StatisticsBureau, procedure.DepartmentHead)
		sim.SendAnswer(c, "response", refusal.Stop, sim.Reply{By: successor}).Must()
		require.Contains(t, c.Case.Result, "已停止布置")
	})
}

func TestTheOfficeRulesOnAnObjectionToARefusal(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		director, street := w.Actor("0101", procedure.CommunityDirector), w.Actor("LH-01", procedure.StreetOffice)
		clerk := w.Actor(sim.StatisticsBureau, procedure.DepartmentClerk)
		dispute := func() *sim.Case {
			c := refuse(w, "0101", sim.StatisticsBureau)
			require.True(t, sim.SendAnswer(c, "response", refusal.Dispute, sim.Reply{}).Says("opinion.required"))
			sim.SendAnswer(c, "response", refusal.Dispute, sim.Reply{Opinion: "属于防汛协助事项"}).Must()
			return c
		}

		upheld := dispute()
		requireTold(t, "提出异议", director, street)
		sim.RequireWords(t, upheld.Sentence.Text, "已生效", "处理布置单位的异议")
		require.Contains(t, checkPublicly(w, upheld.Number, firstCheckCode(upheld)).Body.String(), " 有效。")
		sim.SendAnswer(upheld, "ruling", refusal.Uphold, sim.Reply{}).Must()
		requireTold(t, "维持该拒绝", clerk, street)
		require.Contains(t, fmt.Sprint(sim.MessagesOf(director, notify.Closed)), "未采纳布置单位的异议")

		overruled := dispute()
		require.True(t, sim.SendAnswer(overruled, "ruling", refusal.SetAside, sim.Reply{}).Says("opinion.required"))
		sim.SendAnswer(overruled, "ruling", refusal.SetAside, sim.Reply{Opinion: "该项工作在协助清单内"}).Must()
		requireSetAside(t, overruled)
		requireTold(t, "已撤销该拒绝", clerk, street)
		requireTold(t, whatFollows, clerk, street)
		sim.RequireWords(t, fmt.Sprint(sim.MessagesOf(director, notify.Closed)), "撤销该拒绝", whatFollows)
	})
}

func TestTheOfficeSetsARefusalAsideOnItsOwn(t *testing.T) {
	t.Parallel()
	for name, file := range map[string]func(w *sim.World) *sim.Case{
		"open": func(w *sim.World) *sim.Case { return refuse(w, "0101", sim.StatisticsBureau) },
		"closed": func(w *sim.World) *sim.Case {
			c := refuse(w, "0101", sim.StatisticsBureau)
			sim.SendAnswer(c, "response", refusal.Stop, sim.Reply{}).Must()
			require.False(t, c.Open())
			passWorkingDays(w, 2)
			return c
		},
		"of the first version": func(w *sim.World) *sim.Case {
			c := refuseInVersion1(w, sim.Object{"matter": "汛期转移低洼地带群众", "department": sim.StatisticsBureau})
			require.Len(t, c.OpenTasks(), 3)
			return c
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			sim.InCalmDistrict(t, func(w *sim.World) {
				c, office := file(w), admissionOffice(w)
				clerk := w.Actor(sim.StatisticsBureau, procedure.DepartmentClerk)
				street := w.Actor("LH-01", procedure.StreetOffice)
				for _, other := range []*sim.Actor{clerk, street, sim.ApplicantOf(c)} {
					require.Equal(t, http.StatusForbidden, setAside(c, other).Status)
				}
				require.True(t, c.Act(office, sim.Object{"action": procedure.ActSetAside}).Says("opinion.required"))

				setAside(c, office).Must()
				requireSetAside(t, c)
				requireTold(t, "已撤销该拒绝", clerk, street, sim.ApplicantOf(c))
				requireTold(t, whatFollows, clerk, street, sim.ApplicantOf(c))
				require.True(t, setAside(c, office).Says("refusal.set_aside"))

				sim.CorrectAndConfirm(c, sim.Object{"matter": "汛期转移危房群众"})
				requireSetAside(t, c)
				require.Contains(t, checkPublicly(w, c.Number, firstCheckCode(c)).Body.String(), "已经更正")
			})
		})
	}
}

func TestThePublicCheckOfAReceiptNeedsItsCode(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		c := refuse(w, "0101", sim.StatisticsBureau)
		code := firstCheckCode(c)
		require.Equal(t, http.StatusOK, checkPublicly(w, "", "").Code)
		require.Contains(t, checkPublicly(w, c.Number, strings.ToUpper(code[:16])).Body.String(), "汛期转移")
		for _, wrong := range []string{"", code[:15], code + "0", c.Events[0].Hash} {
			page := checkPublicly(w, c.Number, wrong)
			require.Equal(t, http.StatusNotFound, page.Code)
			require.NotContains(t, page.Body.String(), "汛期转移")
		}
		require.Equal(t, http.StatusNotFound, checkPublicly(w, "NONE", code).Code)

		c.Act(sim.ApplicantOf(c), sim.Object{"action": procedure.ActWithdraw, "opinion": "填错了"}).Must()
		require.Contains(t, checkPublicly(w, c.Number, code).Body.String(), "撤回拒绝")
		require.True(t, setAside(c, admissionOffice(w)).Says(procedure.CaseOver().Code))
	})
}

func TestACommunityRefusesTheWorkOfItsOwnStreet(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		director := w.Actor("0101", procedure.CommunityDirector)
		_, r := w.File(director, refusal.Kind, sim.Object{"matter": "值夜班", "department": "LH-02"})
		require.True(t, r.Says("refusal.department"))

		// A correction gives the task to the street, in place of the department that was named by mistake.
		c := refuse(w, "0101", sim.StatisticsBureau)
		sim.Correct(c, director, sim.Object{"department": "LH-01"}).Must()
		require.Len(t, c.OpenTasks(), 1)
		require.Contains(t, c.Tasks[0].WhyClosed, "更正")
		holder := sim.OpenTask(c, "response").Holder
		require.Equal(t, "LH-01 street.office", fmt.Sprint(holder.Unit, " ", holder.Role))
		sim.SendAnswer(c, "response", refusal.Dispute, sim.Reply{Opinion: "属于街道的日常安排"}).Must()

		// Somebody of the street who also has a post in the office decides nothing.
		street := w.Actor("LH-01", procedure.StreetOffice)
		both := sim.SecondPost(w, street, sim.SocialWorkOffice, procedure.AdmissionOffice, w.Today().String())
		require.True(t, setAside(c, both).Says("case.recused"))
		require.True(t, sim.SendAnswer(c, "ruling", refusal.Uphold, sim.Reply{By: both}).Says("task.recused"))

		former := refuseInVersion1(w, sim.Object{"matter": "值夜班", "department": "LH-01"})
		require.Equal(t, procedure.StreetOffice, sim.OpenTask(former, "department-knows").Holder.Role)
	})
}

// recountRefusals counts from their events the refusals that a reader sees: "valid set-aside" by the name of the unit
// that handed the work down.
func recountRefusals(w *sim.World, reader *sim.Actor, names map[string]string) map[string]string {
	counts := map[string][2]int{"合计": {}}
	for _, c := range w.Cases {
		closings := sim.EventsOf[procedure.Closed](c, procedure.CaseClosed)
		isWithdrawn := len(closings) > 0 && closings[0].Value.Outcome.State == procedure.Withdrawn
		if isWithdrawn || !reader.Get("/cases/"+c.Number).OK() {
			continue
		}

		column := len(sim.EventsOf[procedure.Overruled](c, procedure.ReceiptSetAside))
		for _, row := range []string{names[c.Form()["department"].(string)], "合计"} {
			count := counts[row]
			count[column]++
			counts[row] = count
		}
	}

	rows := map[string]string{}
	for name, count := range counts {
		rows[name] = fmt.Sprint(count[0], count[1])
	}
	return rows
}

func TestTheBurdenLedgerCountsRefusalsByWhoHandedTheWorkDown(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		office, year := admissionOffice(w), "year="+strconv.Itoa(w.Today().Year)
		refuse(w, "0101", sim.StatisticsBureau)
		refuse(w, "0102", "LH-01")
		refuse(w, "0201", sim.StatisticsBureau)
		withdrawn := refuse(w, "0201", "LH-02")
		withdrawn.Act(sim.ApplicantOf(withdrawn), sim.Object{"action": procedure.ActWithdraw, "opinion": "有误"}).Must()
		stopped := refuse(w, "0101", sim.StatisticsBureau)
		sim.SendAnswer(stopped, "response", refusal.Stop, sim.Reply{}).Must()

		var whole admissions.BurdenView
		office.Get("/reports/burden?" + year).Must().Into(&whole)
		require.Equal(t, 4, whole.Refusals.Total.InForce)
		names := map[string]string{}
		for _, row := range whole.Refusals.Assigners {
			names[row.Unit] = row.Name
		}
		setAside(stopped, office).Must()
		stopped.Refresh()

		for reader, total := range map[*sim.Actor]string{
			office:                                   "3 1",
			w.Actor("LH-01", procedure.StreetOffice): "2 1",
			w.Actor("0201", procedure.CommunityDirector):             "1 0",
			w.Actor(sim.StatisticsBureau, procedure.DepartmentClerk): "2 1",
		} {
			want := recountRefusals(w, reader, names)
			require.Equal(t, total, want["合计"], reader.Unit)
			view := requireLedger(t, reader, year, ledgerRows{"": "0 0 0 0 0 0 0 0 0"}).Refusals

			shown, listed := map[string]string{}, map[string]string{}
			for _, row := range append(view.Assigners, admissions.BurdenRefusalRow{Name: "合计", Figures: view.Total}) {
				shown[row.Name] = fmt.Sprint(row.Figures.InForce, row.Figures.SetAside)
				var list admissions.BurdenCases
				reader.Get("/reports/burden/cases?" + year + "&row=" + row.Unit).Must().Into(&list)
				var valid, overruled int
				for _, r := range list.Refusals {
					valid += r.Figures.InForce
					overruled += r.Figures.SetAside
				}
				listed[row.Name] = fmt.Sprint(valid, overruled)
			}
			require.Equal(t, want, shown)
			require.Equal(t, want, listed)

			book := filetest.OpenWorkbook(t, reader.Get("/reports/burden.xlsx?"+year).Must().Body)
			exported := map[string]string{}
			for _, cells := range filetest.Rows(t, book, "社区拒绝")[1:] {
				exported[cells[0]] = strings.Join(cells[1:], " ")
			}
			require.Equal(t, want, exported)
			require.Len(t, filetest.Rows(t, book, "拒绝明细"), 1+view.Total.InForce+view.Total.SetAside)
		}

		office.Get("/reports/burden?year=" + strconv.Itoa(w.Today().Year-1)).Must().Into(&whole)
		require.Empty(t, whole.Refusals.Assigners)
	})
}

func TestTheLedgersExportSaysHowEachRefusalHasGone(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		office, demanded := admissionOffice(w), w.Today().AddDays(-3).String()
		file := func(reason refusal.Reason) *sim.Case {
			return sim.MustFile(w.Actor("0101", procedure.CommunityDirector), refusal.Kind, sim.Object{
				"matter":     "=1+1",
				"department": sim.StatisticsBureau,
				"demanded":   demanded,
				"reason":     reason,
			})
		}
		dispute := func() *sim.Case {
			c := file(refusal.Unfunded)
			sim.SendAnswer(c, "response", refusal.Dispute, sim.Reply{Opinion: "=2+2"}).Must()
			return c
		}

		silent := file(refusal.Negative)
		stopped := file(refusal.Negative)
		undecided := dispute()
		upheld := dispute()
		overruled := dispute()
		sim.SendAnswer(stopped, "response", refusal.Stop, sim.Reply{}).Must()
		sim.SendAnswer(upheld, "ruling", refusal.Uphold, sim.Reply{Opinion: "经费未落实"}).Must()
		sim.SendAnswer(overruled, "ruling", refusal.SetAside, sim.Reply{Opinion: "经费已拨付"}).Must()
		reconsidered := dispute()
		sim.SendAnswer(reconsidered, "ruling", refusal.Uphold, sim.Reply{Opinion: "经费未落实"}).Must()
		setAside(reconsidered, office).Must()
		former := refuseInVersion1(w,
			sim.Object{"matter": "=1+1", "department": sim.StatisticsBureau, "demanded": demanded})
		sim.SendAnswer(former, "department-knows", procedure.Known, sim.Reply{}).Must()

		book := filetest.OpenWorkbook(t, office.Get("/reports/burden.xlsx").Must().Body)
		rows := filetest.Rows(t, book, "拒绝明细")
		require.Equal(t, []string{
			"编号", "事项", "街道", "社区", "布置单位", "布置日期", "拒绝日期", "拒绝理由", "布置单位答复", "异议理由", "准入办处理",
			"处理理由", "拒绝有效（件）", "已被撤销（件）",
		}, rows[0])

		exported := map[string]string{}
		for _, cells := range rows[1:] {
			require.Equal(t, []string{"=1+1", "东关街道", "东关街道新华社区"}, cells[1:4])
			require.Equal(t, []string{demanded, w.Today().String()}, cells[5:7])
			exported[cells[0]] = strings.Join(cells[7:], "|")
		}
		require.Equal(t, map[string]string{
			silent.Number:       "属于负面清单|未答复||||1|0",
			stopped.Number:      "属于负面清单|停止布置||||1|0",
			undecided.Number:    "未随事转费|提出异议|=2+2|待处理||1|0",
			upheld.Number:       "未随事转费|提出异议|=2+2|维持拒绝|经费未落实|1|0",
			overruled.Number:    "未随事转费|提出异议|=2+2|撤销拒绝|经费已拨付|0|1",
			reconsidered.Number: "未随事转费|提出异议|=2+2|撤销拒绝|该项工作在协助清单内|0|1",
			former.Number:       "见回执|停止布置||||1|0",
		}, exported)
		require.Contains(t, fmt.Sprint(filetest.Rows(t, book, "说明")), "含尚未到开始日期的")
	})
}

func TestAllWhoGotAReceiptHearOfARefusalsEarlyEnd(t *testing.T) {
	t.Parallel()
	for action, words := range map[procedure.Action]string{
		procedure.ActWithdraw:  "社区撤回拒绝，回执不再有效。",
		procedure.ActTerminate: "终止，回执不再有效。",
	} {
		sim.InCalmDistrict(t, func(w *sim.World) {
			c := refuse(w, "0101", sim.StatisticsBureau)
			if action == procedure.ActTerminate {
				sim.Terminate(c, "填错了").Must()
			} else {
				c.Act(sim.ApplicantOf(c), sim.Object{"action": action, "opinion": "填错了"}).Must()
			}

			clerk := w.Actor(sim.StatisticsBureau, procedure.DepartmentClerk)
			for _, told := range []*sim.Actor{clerk, admissionOffice(w), w.Holders("", procedure.Supervision)[0]} {
				messages := sim.MessagesOf(told, notify.Ended)
				require.Len(t, messages, 1, told.Unit)
				require.True(t, strings.HasSuffix(messages[0], words), messages[0])
			}
		})
	}
}

func TestWithdrawingARefusalHasItsOwnWords(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		c := refuse(w, "0101", sim.StatisticsBureau)
		page := sim.ApplicantOf(c).Get("/cases/" + c.Number).Must()
		require.False(t, page.Mentions("撤销申请"))
		require.True(t, page.Mentions(`"label":"撤回拒绝"`))
		require.True(t, page.Mentions("撤回理由"))

		c.Act(sim.ApplicantOf(c), sim.Object{"action": procedure.ActWithdraw, "opinion": "填错了"}).Must()
		c.Refresh()
		require.NotContains(t, c.Sentence.Text, "撤销")
		require.Equal(t, procedure.Withdrawn.Ending(), c.Case.StateName, "programs read it")
	})
}

func TestARefusalsTasksShowThePresentLists(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		c := sim.MustFile(w.Actor("0101", procedure.CommunityDirector), refusal.Kind, sim.Object{
			"matter":     forbiddenWork,
			"department": sim.StatisticsBureau,
			"reason":     refusal.Negative,
		})
		findings := func(reader *sim.Actor) (messages []string) {
			var detail cases.CaseDetail
			reader.Get("/cases/" + c.Number).Must().Into(&detail)
			for _, f := range detail.Tasks[len(detail.Tasks)-1].Brief.Findings {
				messages = append(messages, f.Message)
			}
			return messages
		}
		clerk := w.Actor(sim.StatisticsBureau, procedure.DepartmentClerk)
		require.Equal(t, []string{"本区暂无清单，无法核对"}, findings(clerk))

		publishSampleList(w)
		match := []string{"属于负面清单「" + forbiddenWork + "」"}
		require.Equal(t, match, findings(clerk))
		sim.SendAnswer(c, "response", refusal.Dispute, sim.Reply{Opinion: "属于协助事项"}).Must()
		require.Equal(t, match, findings(admissionOffice(w)))
	})
}
