package demo

import (
	"context"
	"fmt"
	"net/url"
	"strings"
	"time"

	"gongzhi/calendar"
)

// stagedIncident is an incident that the story has caused, with the function that repairs it.
type stagedIncident struct {
	kind   string
	number string // the case's number; empty for an incident of the whole program
	repair func(*stagedIncident) error

	incident
}

// incident is a row of the operators' incident list.
type incident struct {
	ID        string                `json:"id"`
	Kind      string                `json:"kind"`
	KindTitle string                `json:"kind_title"`
	State     string                `json:"state"`
	Version   int64                 `json:"version"`
	Since     time.Time             `json:"since"`
	Missing   *time.Time            `json:"missing"`
	How       string                `json:"how"`
	Sentence  struct{ Text string } `json:"sentence"`
	Facts     map[string]string     `json:"facts"`
}

func (s *incidentStory) registerExpectedIncident(kind, number string, mend func(*stagedIncident) error) {
	s.incidents = append(s.incidents, &stagedIncident{kind: kind, number: number, repair: mend})
}

// sweep has the server run all incident detectors once.
func (s *incidentStory) sweep() error {
	return s.post("ops.bai", "/incidents/sweep", map[string]any{}, nil)
}

func (s *incidentStory) listIncidents(query url.Values) ([]incident, error) {
	query.Set("limit", "200")
	var page struct{ Items []incident }
	err := s.get("ops.bai", "/incidents?"+query.Encode(), &page)
	return page.Items, err
}

// findIncident reports whether t is on the incident list, and copies its row into t.
func (s *incidentStory) findIncident(t *stagedIncident) (bool, error) {
	q := url.Values{"kind": {t.kind}}
	if t.number != "" {
		q.Set("case", t.number)
	}
	list, err := s.listIncidents(q)
	if err != nil || len(list) == 0 {
		return false, err
	}
	t.incident = list[0]
	return true, nil
}

func (s *incidentStory) waitUntilAllDetected() error {
	s.logf("检测，直到 %d 件都在清单上（反复重试要满 20 秒才算）", len(s.incidents))
	return s.sweepUntil(90*time.Second, func() (string, error) {
		var missing []string
		for _, t := range s.incidents {
			found, err := s.findIncident(t)
			if err != nil {
				return "", err
			}
			if !found {
				missing = append(missing, t.kind+" "+t.number)
			}
		}
		return strings.Join(missing, "、"), nil
	})
}

// sweepUntil sweeps every second until missing returns an empty text. After limit it returns that text as an error.
func (s *incidentStory) sweepUntil(limit time.Duration, missing func() (string, error)) error {
	ctx, cancel := context.WithTimeout(s.ctx, limit)
	defer cancel()
	tick := time.NewTicker(time.Second)
	defer tick.Stop()

	for {
		if err := s.sweep(); err != nil {
			return err
		}
		left, err := missing()
		if err != nil || left == "" {
			return err
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("等了 %s，还差：%s", limit, left)
		case <-tick.C:
		}
	}
}

func (s *incidentStory) printIncidents() {
	for i, t := range s.incidents {
		fmt.Fprintf(s.out, "  %2d. 【%s】%s\n      自 %s%s\n",
			i+1, t.KindTitle, t.Sentence.Text, t.Since.In(calendar.Zone).Format("2006-01-02 15:04"),
			map[bool]string{true: "", false: "，办件 " + t.number}[t.number == ""])
	}
}

// reloadIncident reads the current state of an incident into t.
func (s *incidentStory) reloadIncident(t *stagedIncident) error {
	var page struct{ Incident incident }
	err := s.get("ops.bai", "/incidents/"+t.ID, &page)
	t.incident = page.Incident
	return err
}
