package ruling

import (
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
)

// This file declares the flowcharts that pages show for an authority's decisions about an election. The
// documentation of package graph explains the calls. The street or the district decides, so most steps name the stages
// of both.

// authority names the post that decides: see Level.
const authority = "街道或区级机关"

// A case begins either with a complaint, or with the authority correcting a result on its own initiative.
var (
	isComplaint     = graph.Facts(func(f Facts) bool { return !f.Own })
	isOwnInitiative = graph.Facts(func(f Facts) bool { return f.Own })
)

var complaintFlowchart = graph.New(
	// The authority decides the complaint. It goes on to an annulment or a recount, or the case ends here.
	graph.Step(Street.Decide, District.Decide).By(authority).Only(isComplaint).
		On(election.Annul, Street.Annul.Name).
		On(election.Recount, Street.Recount.Name).
		Ends(procedure.Keep, procedure.Completed, "答复办结").
		Ends(procedure.Object, procedure.Rejected, "结果维持").
		Ends(procedure.Abandon, procedure.Withdrawn, "撤回申诉"),

	// A recount that was ordered leads to an annulment, to a correction of the result (Reseat), or to a reply.
	graph.Step(Street.Recount, District.Recount).
		By(authority).
		Exception().
		On(election.Annul, Street.Annul.Name).
		On(Reseat, Street.Reseat.Name).
		Ends(procedure.Keep, procedure.Completed, "答复办结"),

	// The authority corrects the result, for example by giving a seat to its true winner. If it gives that up, a
	// complaint is decided again. A case on its own initiative begins here, and then ends without a correction.
	graph.Step(Street.Reseat, District.Reseat).
		By(authority).
		Exception().
		Entry().
		On(procedure.Abandon, Street.Decide.Name).
		Ends(procedure.Submit, procedure.Completed, "答复办结").
		EndsIf(procedure.Withdrawn, "不更正").For(isOwnInitiative),

	// The authority declares the election void, and a day is set to repeat it. If it gives that up, the complaint is
	// decided again.
	graph.Step(Street.Annul, District.Annul).By(authority).On(procedure.Abandon, Street.Decide.Name),
	graph.Step(Repeat),
	graph.End(),
)

// An annulment without a complaint leads to a repeated election. If it is given up, the result stands.
var annulmentFlowchart = graph.New(
	graph.Step(Street.Annul, District.Annul).By(authority).Ends(procedure.Abandon, procedure.Rejected, "结果维持"),
	graph.Step(Repeat),
	graph.End(),
)

// A postponement is approved or rejected. Follow is needed only if an election's day could not be moved, which is not
// known before the approval.
var postponementFlowchart = graph.New(
	graph.Step(Approve).Ends(procedure.Object, procedure.Rejected, "不批准"),
	graph.Step(Follow).When("有选举未能改期时", nil),
	graph.End(),
)
