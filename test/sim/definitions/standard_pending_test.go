package definitions

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/yamlfile"
	"gongzhi/internal/slicex"
	"gongzhi/server/definitions"
	"gongzhi/test/sim"
)

// publishPaidElsewhere publishes the subsistence allowance as districts have copied it before it had a paying stage.
func publishPaidElsewhere(t *testing.T, w *sim.World) procedure.Kind {
	file, err := os.ReadFile("../../../internal/procedure/flow/library/released/10/subsistence.yaml")
	require.NoError(t, err)
	today := draftBound(w, "subsistence")
	bureau := today.Definition.Stage("readjust_check").Who.Units[0]
	bind := strings.NewReplacer("?民政", bureau.Code, "name: 民政部门", "name: "+bureau.Name)

	earlier, err := yamlfile.Read([]byte(bind.Replace(string(file))))
	require.NoError(t, err)
	earlier.Template = "subsistence"
	require.True(t, w.Publish(DraftDefinition(w, today.Kind, earlier)))
	return today.Kind
}

// raiseSubsistence applies a standard per head, and returns the open arrears.
func raiseSubsistence(
	t *testing.T, w *sim.World, head *sim.Actor, kind procedure.Kind, fen int64, from calendar.Date,
) []int64 {
	publishChange(t, w, kind, func(d *flow.Definition) {
		d.Field("standard").Computed = &flow.Computed{Op: flow.OpBands, Bands: []flow.Band{{Value: fen}}}
	})
	answerStandard(head, kind, orderStandard(w, kind, from).ID, true).Must()
	applyStandards(w)
	return slicex.Map(readStandard(head, kind).Arrears, func(row definitions.ArrearRow) int64 { return row.Fen })
}

func printLetters(by *sim.Actor, c *sim.Case) string {
	return string(by.Get("/documents/letter/html?case=" + c.Number).Must().Body)
}

func TestStandard_APendingChangeIsComputedOnTheNewOne(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind := publishPaidElsewhere(t, w)
		c, director := grantSubsistence(w, kind)
		head := sim.AppointOnly(w, w.StreetOf(director.Unit), procedure.StreetHead)
		w.Advance(w.Now().AddDate(0, 3, 0))

		// the first replaces a typed standard, the second a fixed one
		for i, standard := range []int64{900_00, 1000_00} {
			beginChange(c, director, "reported").Must()
			sim.SendAnswer(c, "reported", "changed", sim.Reply{Opinion: "收入增加"}).Must()
			raiseSubsistence(t, w, head, kind, standard, w.Today().AddMonths(-1))
			form := pickUpdated(c)
			form["verified"] = 2*standard - 50_00
			sim.SendAnswer(c, "readjust", "adjust", sim.Reply{Opinion: "收入增加", Form: form}).Must()
			require.Equal(t, procedure.Executing, c.Case.State)
			require.Equal(t, 50_00.0, c.Form()["grant"])
			applyStandards(w)
			require.Equal(t, i+2, c.Case.Version)
			require.EqualValues(t, (i+1)*200_00, readStandard(head, kind).Arrears[0].Fen)
		}

		sim.RequireWords(t, printLetters(head, c), "每期应补发 400.00 元")
	})
}

func TestStandard_TwoRaisesOweAnEndedCaseEachPeriodOnce(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind := publishPaidElsewhere(t, w)
		c, director := grantSubsistence(w, kind)
		head := sim.AppointOnly(w, w.StreetOf(director.Unit), procedure.StreetHead)
		w.Advance(w.Now().AddDate(0, 4, 0))
		beginChange(c, director, "died").Must()
		sim.SendAnswer(c, "died", "died", sim.Reply{Opinion: "已去世"}).Must()
		displaySubsistence(w, kind, 5)
		raiseSubsistence(t, w, head, kind, 900_00, w.Today().AddMonths(-2))
		require.Equal(t, []int64{200_00, 200_00}, raiseSubsistence(t, w, head, kind, 1000_00, w.Today().AddMonths(-1)))
		require.Equal(t, []int64{200_00, 100_00}, raiseSubsistence(t, w, head, kind, 950_00, w.Today().AddMonths(-1)))
	})
}

func TestStandard_ARaiseFromAnEarlierDayOwesThePeriodsBetween(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind := publishPaidElsewhere(t, w)
		c, director := grantSubsistence(w, kind)
		head := sim.AppointOnly(w, w.StreetOf(director.Unit), procedure.StreetHead)
		w.Advance(w.Now().AddDate(0, 5, 0))
		raise := func(fen int64, monthsAgo int) []int64 {
			owed := raiseSubsistence(t, w, head, kind, fen, w.Today().AddMonths(-monthsAgo))
			settleArrears(head, kind, readStandard(head, kind).Arrears).Must()
			return owed
		}
		require.Equal(t, []int64{200_00}, raise(900_00, 1))
		require.Equal(t, []int64{100_00, 200_00}, raise(950_00, 2))
		lastDay := procedure.WithoutWeekdays(w.Today().AddMonths(-1).AddDays(-1).Long())
		sim.RequireWords(t, printLetters(head, c), "至"+lastDay+"发放的，每期另应补发 200.00 元")
		require.Equal(t, []int64{20_00}, raise(960_00, 2))

		beginChange(c, director, "died").Must()
		sim.SendAnswer(c, "died", "died", sim.Reply{Opinion: "已去世"}).Must()
		displaySubsistence(w, kind, 5)
		require.Equal(t, []int64{40_00, 320_00}, raise(980_00, 3))
		require.Equal(t, []int64{20_00}, raise(990_00, 3))
		require.Equal(t, []int64{20_00}, raise(1000_00, 1))
	})
}

func TestStandard_AStreetWithoutTheOfficeSignsItsLetters(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind := publishPaidElsewhere(t, w)
		head := sim.AppointOnly(w, w.StreetOf(w.Communities[0].Code), procedure.StreetHead)
		giveToOffice(w, kind)
		c, _ := displaySubsistence(w, kind, 1)
		passDisplay(w)
		unmoved := sim.OpenTask(c, "confirm")
		require.Equal(t, head.Unit, unmoved.Holder.Unit, "a timer has opened it, so the next sweep moves it")
		require.False(t, sim.Say(head, unmoved.ID, procedure.Agree).OK(), "he has entered the income")
		w.Housekeep()
		substitute := sim.OpenTask(c, "confirm").Holder
		require.NotEqual(t, head.Unit, substitute.Unit)
		sim.AgreeAt(c, "confirm")
		require.NotContains(t, printLetters(head, c), substitute.UnitName)

		raiseSubsistence(t, w, head, kind, 900_00, w.Today())
		firstPaid := w.Today().AddDays(1 - w.Today().Day).AddMonths(1)
		sim.RequireWords(t, printLetters(head, c), "自"+procedure.WithoutWeekdays(firstPaid.Long())+"起")
	})
}
