package definitions

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/personal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/sampleform"
	"gongzhi/test/sim"
)

func TestAPrivateValueOfAClosedCaseIsCorrectedInSecretUntilItIsErased(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		const enter = "  - {name: listed, enter: {register: 救助对象, fields: [matter, area], state: 已批准}}\n"
		const end = "  - end: {state: completed"
		text := strings.NewReplacer(end, enter+end, "form:\n", "form:\n  - {name: matter, title: 事由, type: text}\n").
			Replace(reliefWithPapers)
		kind := sim.PublishFile(t, w, text).Kind
		home := w.Communities[0]
		r := relief{
			World:    w,
			kind:     kind,
			director: sim.AppointOnly(w, home.Code, procedure.CommunityDirector),
			office:   sim.AppointOnly(w, home.Parent, procedure.StreetOffice),
			head:     sim.AppointOnly(w, home.Parent, procedure.StreetHead),
		}
		c := sim.MustFile(r.director, kind,
			sampleform.Override(r.form(r.director.Attach()), sim.Object{"matter": "住院救助"}))
		r.answer(r.office, procedure.Agree, sim.WholeForm(c, sim.Object{})).Must()
		r.answer(r.head, procedure.Agree, nil).Must()
		require.False(t, c.Open())

		sim.Correct(c, r.director, sim.Object{"name": "丁壹", "area": 6850}).Must()
		require.Len(t, c.OpenTasks(), 1, "the superior stands for all who have signed")
		require.Equal(t, "丁一", c.Form()["name"])
		sim.ConfirmCorrection(c)
		require.Equal(t, "丁壹", c.Form()["name"])
		for _, path := range []string{"", "/events", "/corrections"} {
			require.NotContains(t, string(r.head.Get("/cases/"+c.Number+path).Must().Body), "丁壹", path)
			require.Contains(t, string(r.office.Get("/cases/"+c.Number+path).Must().Body), "丁壹", path)
		}
		require.NotContains(t, sim.MessagesOf(r.director, notify.Corrected)[0], "丁壹")

		for _, days := range []int{40, 80} {
			require.NoError(t,
				w.Program.Store.EraseExpired(t.Context(), personal.Periods{Private: 30}, w.Now().AddDate(0, 0, days)))
		}
		require.NotContains(t, string(w.Auditor.Get("/cases/"+c.Number+"/events").Must().Body), "丁壹")
		require.True(t, sim.Correct(c, r.director, sim.Object{"name": "丁乙"}).Says("correction.final"))
		sim.Correct(c, r.director, sim.Object{"area": 6800}).Must()
		sim.ConfirmCorrection(c)
		rows, err := w.Program.Store.WholeRegister(t.Context(), record.RegisterFilter{
			Reader:   record.AllEntries,
			District: sim.DistrictCode,
			Register: "救助对象",
		})
		require.NoError(t, err)
		require.Len(t, rows, 1)
		require.EqualValues(t, "6800", rows[0].Cells[len(rows[0].Cells)-1].Value)
	})
}
