package admissions

import (
	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// refusalScripts returns the scripts of a refusal.
func refusalScripts() []wt.Script {
	script := func(name string, scenes ...wt.Scene) wt.Script {
		return wt.Script{
			Name:  name,
			Start: "2026-09-07 09:00",
			State: procedure.Completed,
			Filing: filing(refusal.Kind, wt.Director("0101"), refusal.Facts{
				Version:    refusal.Procedure().Versions().Latest(),
				Title:      "拒绝商户扫码率",
				Community:  "0101",
				Department: "XW-TJJ",
				Receipt:    "不在清单",
			}),
			Scenes: scenes,
		}
	}

	dispute := wt.Says("2026-09-08 10:00", refusal.Response.Name, refusal.Dispute, wt.Clerk)
	silent := script("refusal-silent")
	silent.Until = "2026-09-14 09:00"
	clerkless := script("refusal-to-head")
	clerkless.Vacant, clerkless.Until = "XW-TJJ/"+string(procedure.DepartmentClerk), silent.Until
	unreached := script("refusal-unreached", wt.Says("2026-10-12 10:00", refusal.Response.Name, refusal.Stop, wt.Clerk))
	unreached.Vacant = "XW-TJJ"
	return []wt.Script{
		silent,
		clerkless,
		unreached,
		script("refusal-suspended",
			wt.Does("2026-09-08 10:00", "", wt.Suspending),
			wt.Does("2026-09-21 10:00", "", wt.Continuing),
			wt.Says("2026-09-22 10:00", refusal.Response.Name, refusal.Stop, wt.Clerk)),
		script("refusal", wt.Says("2026-09-07 10:00", refusal.Response.Name, refusal.Stop, wt.Clerk)),
		script("refusal-upheld", dispute, wt.Says("2026-09-09 10:00", refusal.Ruling.Name, refusal.Uphold, wt.Office)),
		script("refusal-overruled", dispute,
			wt.Says("2026-09-09 10:00", refusal.Ruling.Name, refusal.SetAside, wt.Office)),
		script("refusal-set-aside", wt.Does("2026-09-07 11:00", "", procedure.Command{
			Action: procedure.ActSetAside,
			Actor:  wt.Office,
			Target: &procedure.Holder{Unit: wt.Office.Unit, UnitName: "区委社会工作部", Role: wt.Office.Role},
			AlsoTo: []procedure.Holder{{Unit: "XW-TJJ", UnitName: "区统计局", Role: procedure.DepartmentClerk}},
		})),
	}
}
