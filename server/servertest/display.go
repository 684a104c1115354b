package servertest

import (
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
)

// The case and the notice that Displays sets up.
const (
	DisplayCase = "XW-DB-2026-001"
	DisplayID   = DisplayCase + ".n2"
)

// Displays sets up a community's case whose notice takes objections. The street's task to investigate them is open at
// the same time, so that one case serves all routes.
func (w *World) Displays() {
	d := library.Template("simple")
	stage := d.Order[0].Name
	show := flow.Line{
		Name: "shown",
		Show: &flow.Notice{Title: "公示", Text: "拟予批准。", For: &flow.Period{N: 7, Unit: calendar.Day}, Objections: stage},
	}
	d.Format, d.Order = flow.Format, append([]flow.Line{show}, d.Order...)
	w.Defines("xw-display", d, true)
	c := SampleCase()
	c.Prefix = "DB"
	c.Filing.Kind = "xw-display"
	c.Filing.Initiator = Actor("director")
	require.Equal(w.T, DisplayCase, w.FileCase(c))

	w.Record(DisplayCase, procedure.NoticePosted, procedure.Posted{
		Notice:     DisplayID,
		Title:      "公示",
		From:       w.Now,
		Until:      "2026-09-28",
		Objections: "2026-09-28",
	})
	w.OpenTask(DisplayCase, procedure.Opened{
		Stage:  stage,
		Holder: procedure.Holder{Unit: "XW-01", Role: procedure.StreetOffice},
	})
}
