package convention

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
)

// This file declares the flowchart that pages show for the revision of a residents' convention.

// drawFlowchart returns the flowchart of the version with these differences.
func drawFlowchart(differences procedure.Differences) *procedure.Graph {
	assembly := graph.Step(Assembly).If("人数不足", Assembly.Name)
	if differences.Has(MeetingAwaitsNotice) {
		assembly = graph.Step(Assembly).If("人数不足", graph.WaitID(NoticeMeeting))
	}
	if differences.Has(RejectionEndsCase) {
		// Version 1 declares the stage too, and never asks it.
		rejection := graph.Step(Rejection).WhenNeeded()
		assembly = graph.Sequence(assembly.EndsIf(procedure.Rejected, "未通过"), rejection)
	} else {
		rejection := graph.Step(Rejection).Exception().
			On(Redraft, Draft.Name).
			Ends(procedure.Abandon, procedure.Rejected, "未通过")
		assembly = graph.Sequence(assembly.If("未通过", Rejection.Name), rejection)
	}

	if differences.Has(MeetingAwaitsNotice) {
		assembly = graph.Sequence(graph.Wait(NoticeMeeting, "会议通知").In(Assembly.Segment), assembly)
	}
	if differences.Has(ReportIsATask) {
		assembly = graph.Sequence(assembly, graph.Step(Report))
	}

	return graph.New(
		graph.Step(Study).Ends(procedure.Object, procedure.Rejected, "暂不修订"),
		graph.Wait(NoticeOpinions, "草案征求意见").By("居民"),
		graph.Step(Draft).Ends(procedure.Abandon, procedure.Withdrawn, "不再修订"),
		assembly,
		graph.Step(Filing).On(Correct, Draft.Name),
		graph.Step(Publication),
		graph.Wait(NoticeAdopted, "居务公开"),
		graph.End(),
	)
}
