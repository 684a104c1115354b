package admissions

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/burden"
	"gongzhi/internal/procedure"
	"gongzhi/server/admissions"
	"gongzhi/test/filetest"
	"gongzhi/test/sim"
)

// ledgerRows are the expected rows of a ledger by unit code. The total has the empty code. Each row is written as in
// the export: admitted, carried, running, refused, person-days, yuan promised, paid and confirmed, and upheld.
type ledgerRows map[string]string

func writeFigures(f burden.Figures) string {
	return strings.TrimSpace(fmt.Sprintln(f.Admitted, f.Carried, f.Running, f.Refused, f.PersonDays,
		float64(f.PromisedFen)/100, float64(f.PaidFen)/100, float64(f.ConfirmedFen)/100, f.Upheld))
}

// requireLedger requires that a reader's page has exactly these rows, that the cases of each row add up to it, and that
// the export has the same rows.
func requireLedger(t *testing.T, reader *sim.Actor, query string, want ledgerRows) (view admissions.BurdenView) {
	t.Helper()
	reader.Get("/reports/burden?" + query).Must().Into(&view)
	shown := ledgerRows{"": writeFigures(view.Total)}
	codes := map[string]string{"合计": ""}
	for _, row := range append(view.Communities, view.Departments...) {
		shown[row.Unit] = writeFigures(row.Figures)
		codes[row.Name] = row.Unit
	}
	require.Equal(t, want, shown)

	for unit, row := range want {
		var list admissions.BurdenCases
		reader.Get("/reports/burden/cases?" + query + "&row=" + unit).Must().Into(&list)
		var sum burden.Figures
		for _, c := range list.Items {
			reader.Get("/cases/" + c.Number).Must()
			sum = sum.Plus(c.Figures)
		}
		require.Equal(t, row, writeFigures(sum), "the cases of %q", unit)
	}

	book := filetest.OpenWorkbook(t, reader.Get("/reports/burden.xlsx?"+query).Must().Body)
	exported := ledgerRows{}
	for sheet, nameColumn := range map[string]int{"按社区": 1, "按部门": 0} {
		for _, cells := range filetest.Rows(t, book, sheet)[1:] {
			exported[codes[cells[nameColumn]]] = strings.Join(cells[nameColumn+1:], " ")
		}
	}
	require.Equal(t, want, exported)
	require.Contains(t, fmt.Sprint(filetest.Rows(t, book, "说明")), view.Coverage)
	return view
}

// applyFor files an application with a workload and an amount in yuan for each community.
func applyFor(w *sim.World, department string, days, yuan int, fields sim.Object) *sim.Case {
	form := sim.AdmissionApplication(w, w.Today())
	form["person_days"] = days
	form["fen"] = yuan * 100
	for name, value := range fields {
		form[name] = value
	}
	return sim.MustFile(w.Actor(department, procedure.DepartmentClerk), "admission", form)
}

func TestTheBurdenLedgerCountsWhatWasDone(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		const statistics, other = sim.StatisticsBureau, sim.DistrictCode + "-MZJ"
		start := sim.AddWorkingDays(w.Today(), sim.AdmissionLeadDays+1)
		year := "year=" + strconv.Itoa(start.Year)
		require.Equal(t, w.Today().Year, start.Year, "the story lies in one year")
		end := calendar.Date{Year: start.Year + 1, Month: 1, Day: 20}
		plan := func(communities ...string) sim.Object {
			return sim.Object{"start": start, "end": end, "communities": communities}
		}
		office := w.Actor(sim.SocialWorkOffice, procedure.AdmissionOffice)

		// The meeting drops a community, lowers the workload and raises the money. One community misses its money.
		decided := admitUntil(applyFor(w, statistics, 10, 100, plan("0101", "0102", "0201")), "decision")
		require.Contains(t, briefOf(decided, "decision"), "未承担其他准入事项")
		requireLedger(t, office, year, ledgerRows{"": "0 0 0 0 0 0 0 0 0"})
		sim.SendAnswer(decided, "decision", procedure.AgreeIf, sim.Reply{
			Opinion: "缩小范围。",
			Form: sim.WholeForm(decided, sim.Object{
				"communities": []string{"0101", "0201"},
				"person_days": 6,
				"fen":         250_50,
				"reports":     "none",
			}),
		}).Must()
		admitUntil(decided, "handover")
		answerStage(decided, "handover", procedure.Received)
		answerStage(decided, "handover", procedure.Missing)

		// The meeting sees that load beside the next application, and rejects it.
		rejected := admitUntil(applyFor(w, other, 4, 900, plan("0101", "0102")), "decision")
		sim.RequireWords(t, briefOf(rejected, "decision"), "2 个社区中有 1 个已承担其他准入事项", `"1 件","6 人·天"`)
		answerStage(rejected, "decision", procedure.Object)

		// One is admitted and withdrawn before any payment, and a corrected emergency is still under review.
		withdrawn := admitUntil(applyFor(w, other, 7, 300, plan("0102")), "funding")
		withdrawal := sim.Object{"action": procedure.ActWithdraw, "opinion": "不再开展。"}
		withdrawn.Act(sim.ApplicantOf(withdrawn), withdrawal).Must()
		emergency := applyFor(w, other, 1, 40, sim.Object{
			"end":         w.Today().AddDays(3),
			"communities": []string{"0101"},
			"urgent":      true,
			"declaration": "临政发7号",
		})
		sim.Correct(emergency, sim.ApplicantOf(emergency), sim.Object{"person_days": 2}).Must()

		requireLedger(t, office, year, ledgerRows{
			"0101":     "1 0 1 1 8 290.5 250.5 250.5 0",
			"0102":     "1 0 0 1 0 0 0 0 0",
			"0201":     "1 0 0 0 6 250.5 0 0 0",
			statistics: "1 0 1 0 12 501 250.5 250.5 0",
			other:      "1 0 0 1 2 40 0 0 0",
			"":         "2 0 1 1 14 541 250.5 250.5 0",
		})

		// The missing money comes and so does the emergency's. Of two complaints, the second is upheld.
		answerStage(decided, "funding", procedure.Paid)
		answerStage(decided, "handover", procedure.Received)
		answerStage(admitUntil(emergency, "handover"), "handover", procedure.Received)
		w.Advance(sim.AtHour(start, 11))
		for i, community := range []string{"0101", "0201"} {
			complaint := sim.Object{"action": procedure.ActComplain, "opinion": "要求排名。"}
			decided.Act(w.Actor(community, procedure.CommunityDirector), complaint).Must()
			w.Observe()
			answerStage(decided, "inquiry", []procedure.Answer{procedure.Keep, admission.Rectified}[i])
		}

		const second = "1 0 1 0 6 250.5 250.5 250.5 1"
		view := requireLedger(t, office, year, ledgerRows{
			"0101":     "2 0 1 1 8 290.5 290.5 290.5 0",
			"0102":     "1 0 0 1 0 0 0 0 0",
			"0201":     second,
			statistics: "1 0 1 0 12 501 501 501 1",
			other:      "2 0 0 1 2 40 40 40 0",
			"":         "3 0 1 1 14 541 541 541 1",
		})
		require.Contains(t, view.Coverage, "的全部准入事项")

		const carried = "0 1 1 0 0 0 0 0 0"
		requireLedger(t, office, fmt.Sprint("year=", end.Year),
			ledgerRows{"0101": carried, "0201": carried, statistics: carried, "": carried})

		ofSecond := ledgerRows{"0201": second, statistics: second, "": second}
		requireLedger(t, office, year+"&unit="+w.StreetOf("0201"), ofSecond)
		view = requireLedger(t, w.Actor("0201", procedure.CommunityDirector), year, ofSecond)
		require.Contains(t, view.Coverage, "不含其他社区")

		// The applicant does not learn which community has complained.
		view = requireLedger(t, sim.ApplicantOf(decided), year, ledgerRows{
			"0101":     "1 0 1 0 6 250.5 250.5 250.5 0",
			"0201":     "1 0 1 0 6 250.5 250.5 250.5 0",
			statistics: "1 0 1 0 12 501 501 501 1",
			"":         "1 0 1 0 12 501 501 501 1",
		})
		require.Contains(t, view.Coverage, "并非全区合计")
		require.True(t, office.Get("/reports/burden?unit=none").Says("burden.unit"))
	})
}

// ledgerEntry returns what the only case of the district adds to the ledger of this year.
func ledgerEntry(t *testing.T, w *sim.World) admissions.BurdenCase {
	t.Helper()
	var list admissions.BurdenCases
	w.Actor(sim.SocialWorkOffice, procedure.AdmissionOffice).Get("/reports/burden/cases").Must().Into(&list)
	require.Len(t, list.Items, 1)
	return list.Items[0]
}

func TestTheBurdenLedgerAgreesWithTheListAndTheDebt(t *testing.T) {
	shortNoticeStory(t, 500_00, func(w *sim.World, c *sim.Case) {
		passWorkingDays(w, 3)
		admitUntil(c, "funding")
		require.Equal(t, w.ListedItems()[0].Start, ledgerEntry(t, w).Start)

		passStages(fileRevision(w, map[string]string{c.Number: "remove"}), "")
		c.Refresh()
		require.Len(t, sim.DebtsOf(sim.ApplicantOf(c)), 1)
		require.Equal(t, "1 0 0 0 0 1000 0 0 0", writeFigures(ledgerEntry(t, w).Figures))

		sim.SettleDebt(sim.ApplicantOf(c), c.Number).Must()
		require.Equal(t, "1 0 0 0 0 1000 1000 0 0", writeFigures(ledgerEntry(t, w).Figures))
	})
}

func TestTheBurdenLedgerEndsAWithdrawnEmergencyBeforeItsCase(t *testing.T) {
	emergencyStory(t, 60, func(w *sim.World, c *sim.Case) {
		answerStage(admitUntil(c, "handover"), "handover", procedure.Received)
		require.Equal(t, 1, ledgerEntry(t, w).Figures.Running)

		withdraw(c).Must()
		entry := ledgerEntry(t, w)
		require.Zero(t, entry.Figures.Running)
		require.Equal(t, "已停止，经费待结清", entry.StateName)
	})
}

func TestTheBurdenLedgerKeepsWhatWasPaidBeforeACorrection(t *testing.T) {
	shortNoticeStory(t, 2000_00, func(w *sim.World, c *sim.Case) {
		answerStage(admitUntil(c, "handover"), "handover", procedure.Received)
		answerStage(c, "handover", procedure.Received)
		sim.CorrectAndConfirm(c, sim.Object{"fen": 2500_00})

		figures := ledgerEntry(t, w).Figures
		require.EqualValues(t, 5000_00, figures.PromisedFen)
		require.EqualValues(t, 4000_00, figures.PaidFen)
		require.EqualValues(t, 4000_00, figures.ConfirmedFen)
	})
}
