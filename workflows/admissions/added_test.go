package admissions

import (
	"slices"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// decidedFor is the scene in which the joint meeting admits the sample for some communities.
func decidedFor(moment string, communities ...string) wt.Scene {
	decided := two(func(f *admission.Facts) { f.Communities = communities })
	return wt.Does(moment, "decision", procedure.Command{
		Action:  procedure.ActAnswer,
		Actor:   wt.Meeting,
		Answer:  procedure.AgreeIf,
		Amended: &procedure.Amended{Facts: decided.Facts},
	})
}

// addedCommunityScripts are the paths on which the joint meeting adds a community, which is silent or objects.
func addedCommunityScripts() []wt.Script {
	script := func(name string, scenes ...wt.Scene) wt.Script {
		return wt.Script{
			Name:   name,
			Start:  wt.Monday,
			Filing: two(unchanged),
			State:  procedure.Terminated,
			Scenes: slices.Concat(
				admitted()[:4],
				[]wt.Scene{decidedFor("2026-09-11 10:00", "0101", "0102", "0201")},
				scenes,
				[]wt.Scene{
					wt.Says("2026-09-22 10:00", "publication", procedure.Publish, wt.Office),
					wt.Terminates("2026-09-22 11:00"),
				},
			),
		}
	}

	return []wt.Script{
		script("admission-added-silent"),
		script("admission-added-objects",
			wt.Says("2026-09-14 10:00", "community-hearing", procedure.Object, wt.Director("0201")),
			decidedFor("2026-09-16 10:00", "0101", "0102")),
	}
}
