package figures_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"gongzhi/internal/cases/formtable"
	"gongzhi/internal/procedure"
	"gongzhi/test/filetest"
	"gongzhi/test/sim"
	"gongzhi/test/sim/definitions"
	"gongzhi/test/sim/purchases"
)

// This file makes the ledgers that offices hand in from the export of one procedure's cases.

// readLedger returns the headings of an export with fields, and its stored cells by case number and heading.
func readLedger(t *testing.T, by *sim.Actor, query string) (heads []string, byCase map[string]map[string]string) {
	book := filetest.OpenWorkbook(t, by.Get("/cases.xlsx?fields=true&"+query).Must().Body)
	rows, err := book.GetRows("办件", excelize.Options{RawCellValue: true})
	require.NoError(t, err)

	byCase = map[string]map[string]string{}
	for _, cells := range rows[1:] {
		byCase[cells[0]] = map[string]string{}
		for i, head := range rows[0] {
			byCase[cells[0]][head] = ""
			if i < len(cells) {
				byCase[cells[0]][head] = cells[i]
			}
		}
	}
	return rows[0], byCase
}

func TestTheLedgerOfReportsHasCorrectionsAndReplies(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, community := w.PublishTemplate("report").Kind, w.Communities[0]
		worker := sim.AppointOnly(w, community.Code, procedure.GridWorker)
		director := sim.AppointOnly(w, community.Code, procedure.CommunityDirector)
		hotline := sim.AppointOnly(w, w.UnitsFor(procedure.Hotline)[0], procedure.Hotline)
		query := "kind=" + string(kind)
		headsWithoutCases, _ := readLedger(t, director, query)

		report := func(what string, isShared bool) *sim.Case {
			return definitions.FileOnline(w, kind, sim.Object{
				"topic":     "垃圾、卫生",
				"what":      what,
				"community": community.Code,
				"place":     "3 号楼",
				"phone":     "13900000731",
				"share":     isShared,
			})
		}
		answer := func(c *sim.Case, opinion string, body sim.Object) {
			body["action"], body["opinion"] = "answer", opinion
			sim.Act(worker, c.OpenTasks()[0].ID, body).Must()
		}
		solved := report("=楼道有杂物", false)
		joined := report("杂物未清", false)
		waiting := report("有异味", true)
		answer(solved, "类别有误", sim.Object{
			"answer": "revise",
			"form":   sim.Object{"topic": "其他", "community": community.Code},
		})
		answer(joined, "同一处", sim.Object{"answer": "join", "join": solved.Number})
		answer(solved, "已清运完毕", sim.Object{"answer": "solved"})

		heads, rows := readLedger(t, director, query)
		require.Equal(t, headsWithoutCases, heads)
		require.Subset(t, rows[solved.Number], map[string]string{
			"问题类别": "其他",
			"问题描述": "=楼道有杂物",
			"所在社区": solved.Case.UnitName,
			"具体位置": "3 号楼",
			"联系电话": formtable.HiddenCell,
			"答复单位": solved.Case.UnitName,
			"答复内容": "已清运完毕",
		})
		require.Regexp(t, `^\d{5}(\.\d+)?$`, rows[solved.Number]["最近答复时间"], "a date cell")
		require.Equal(t, "已清运完毕", rows[joined.Number]["答复内容"])
		require.Subset(t, rows[waiting.Number], map[string]string{"答复内容": "", "最近答复时间": ""})

		heads, rows = readLedger(t, worker, query)
		require.Equal(t, headsWithoutCases, heads)
		require.Equal(t, formtable.HiddenCell, rows[solved.Number]["联系电话"])
		require.Equal(t, "13900000731", rows[waiting.Number]["联系电话"], "the resident has shared it")

		_, rows = readLedger(t, hotline, query)
		require.Equal(t, "13900000731", rows[solved.Number]["联系电话"], "the hotline calls back")
	})
}

func TestTheLedgerOfSmallPurchasesHasSumsAndVouchers(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		const query = "kind=small-purchase"
		paid := s.File(3000, nil)
		headsBeforePayment, _ := readLedger(t, s.Clerk(), query)

		sim.Correct(paid, s.Clerk(), sim.Object{"budget_line": "为民服务经费"}).Must()
		s.Answer(paid, "approval", "agree", nil).Must()
		s.Accept(paid, 2800).Must()
		s.Pay(paid, "0012").Must()
		open := s.File(120, sim.Object{"item": "办公用品"})

		heads, rows := readLedger(t, s.Clerk(), query)
		require.Equal(t, headsBeforePayment, heads)
		require.Subset(t, rows[paid.Number], map[string]string{
			"品目":      "活动服务",
			"选定的供应商":  "示例-安康养老",
			"金额（元）":   "3000",
			"经费来源":    "为民服务经费",
			"实际金额（元）": "2800",
			"凭证号":     "0012",
		})
		require.Regexp(t, `^\d{5}$`, rows[paid.Number]["支付日期"], "a date cell")
		require.Subset(t, rows[open.Number], map[string]string{"金额（元）": "120", "实际金额（元）": "", "支付日期": ""})
	})
}
