package party

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
)

// superior is how the flowchart names the superior Party committee, that of the street (subdistrict). It acts through
// its Party office or its community office, depending on the case's version and on the street's staff.
const superior = "街道党工委"

var (
	enteredOnce  = graph.Facts(func(f Facts) bool { return f.Has(CountEnteredOnce) })
	enteredTwice = graph.Facts(func(f Facts) bool { return !f.Has(CountEnteredOnce) })
	refills      = graph.Facts(func(f Facts) bool { return !f.Has(NoRefill) })
	handsOver    = graph.Facts(func(f Facts) bool { return f.Has(HandoverByTask) })
)

var flowchart = graph.New(
	graph.Step(Request).When("街道部署或退回时", nil),
	graph.Step(Reply).By(superior).On(Amend, Request.Name).Ends(procedure.Object, procedure.Rejected, "暂不换届"),

	graph.Step(Recommend).When("尚无人选时", nil),
	graph.Step(Vetting).When("线上联审时", nil).On(procedure.Object, Recommend.Name),
	graph.Step(Approve).By(superior).On(procedure.Object, Recommend.Name),
	graph.Wait(NoticeCandidates, "人选公示"),
	graph.Step(Disqualify).By(superior).WhenNeeded(),

	graph.Step(Assembly).If("须认定是否当选", Base.Name).For(enteredOnce),
	graph.Step(Recheck).By(superior).Maybe().On(procedure.Object, Assembly.Name).If("须认定是否当选", Base.Name),
	graph.Step(Base).By(superior).Exception().If("票数相同", Runoff.Name).If("无人当选", Assembly.Name).
		If("有缺额", Refill.Name).For(refills),
	graph.Step(Refill).Exception().If("复核", RunoffRecheck.Name),
	graph.Step(Runoff).Exception().If("复核", RunoffRecheck.Name).For(enteredTwice),
	graph.Step(RunoffRecheck).By(superior).
		Exception().On(procedure.Object, Runoff.Name).
		If("缺额选举计票有误", Refill.Name).
		For(enteredTwice),
	graph.Step(Session).When("尚未登记书记时", nil),
	graph.Step(MoveDay).By(superior).WhenNeeded(),

	graph.Step(Approval).By(superior).On(procedure.Object, Session.Name),
	graph.Step(Handover).Only(handsOver).Maybe(),
	graph.Step(Unseat).By(superior).WhenNeeded(),
	graph.Step(Merged).By(superior).WhenNeeded(),
	graph.End(),
)
