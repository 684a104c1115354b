package workflowtest

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	commonpb "go.temporal.io/api/common/v1"
	"go.temporal.io/api/enums/v1"
	historypb "go.temporal.io/api/history/v1"

	"gongzhi/internal/procedure"
)

// This file reduces a Temporal history to the path that the case took, so that two recordings can be compared.

var (
	// stepMark matches the side effect with which a case marks a step, such as "decision#1".
	stepMark = regexp.MustCompile(`^"[^"]+#\d+"$`)
	// gateCounter matches the day or the number in the id of a gate of a series.
	gateCounter = regexp.MustCompile(`[@#][\d-]+$`)
)

// pathOf describes what a run has done, in a way that two recordings of the same code share. It has a line for each
// command, with the gates, steps, activities and events that followed it. Times, ids and texts are left out. So is what
// depends on the machine's speed: timers, reminders, how events are batched, and the order within a line.
func pathOf(t *testing.T, history *historypb.History) string {
	t.Helper()
	lines := [][]string{nil}
	for _, e := range history.GetEvents() {
		if e.GetEventType() == enums.EVENT_TYPE_WORKFLOW_EXECUTION_UPDATE_ACCEPTED {
			lines = append(lines, nil)
		}
		last := len(lines) - 1
		lines[last] = append(lines[last], pathItems(t, e)...)
	}

	var path strings.Builder
	for _, items := range lines {
		slices.Sort(items)
		path.WriteString(strings.Join(items, ", ") + "\n")
	}

	return path.String()
}

// pathItems returns what one event of a history adds to the path.
func pathItems(t *testing.T, e *historypb.HistoryEvent) []string {
	t.Helper()
	switch e.GetEventType() {
	case enums.EVENT_TYPE_WORKFLOW_EXECUTION_STARTED:
		started := e.GetWorkflowExecutionStartedEventAttributes()
		filing := decodePayload[struct{ Facts struct{ Version int } }](t, started.GetInput(), 0)
		return []string{VersionName(procedure.Kind(started.GetWorkflowType().GetName()), filing.Facts.Version)}
	case enums.EVENT_TYPE_WORKFLOW_EXECUTION_UPDATE_ACCEPTED:
		args := e.GetWorkflowExecutionUpdateAcceptedEventAttributes().GetAcceptedRequest().GetInput().GetArgs()
		command := decodePayload[struct{ Action, Answer string }](t, args, 0)
		return []string{"command " + command.Action + " " + command.Answer}
	case enums.EVENT_TYPE_WORKFLOW_EXECUTION_UPDATE_COMPLETED:
		reply := e.GetWorkflowExecutionUpdateCompletedEventAttributes().GetOutcome().GetSuccess()
		return eventItems(decodePayload[procedure.Reply](t, reply, 0).Events)
	case enums.EVENT_TYPE_ACTIVITY_TASK_SCHEDULED:
		activity := e.GetActivityTaskScheduledEventAttributes()
		if name := activity.GetActivityType().GetName(); name != "Record" {
			return []string{"activity " + name}
		}
		return eventItems(decodePayload[[]procedure.Event](t, activity.GetInput(), 1))
	case enums.EVENT_TYPE_MARKER_RECORDED:
		return []string{markerItem(t, e.GetMarkerRecordedEventAttributes())}
	default:
		return nil
	}
}

func eventItems(events []procedure.Event) (items []string) {
	for _, e := range events {
		if e.Type != procedure.TaskReminded {
			items = append(items, "event "+string(e.Type))
		}
	}
	return items
}

func markerItem(t *testing.T, marker *historypb.MarkerRecordedEventAttributes) string {
	t.Helper()
	details := marker.GetDetails()
	switch marker.GetMarkerName() {
	case "Version":
		return "gate " + gateCounter.ReplaceAllString(decodePayload[string](t, details["change-id"], 0), "")
	case "LocalActivity":
		return "local activity " + decodePayload[struct{ ActivityType string }](t, details["data"], 0).ActivityType
	default:
		return "mark " + string(stepMark.Find(decodePayload[json.RawMessage](t, details["data"], 0)))
	}
}

// decodePayload returns the payload at an index, or the zero value if it is missing or empty.
func decodePayload[T any](t *testing.T, payloads *commonpb.Payloads, index int) (value T) {
	t.Helper()
	all := payloads.GetPayloads()
	if index < len(all) && len(all[index].GetData()) > 0 {
		require.NoError(t, json.Unmarshal(all[index].GetData(), &value))
	}
	return value
}
