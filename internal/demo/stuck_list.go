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
type trouble struct {
	kind   string
	number string // of the case; empty: of the program
	mend   func(*trouble) error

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

func (s *stuck) add(kind, number string, mend func(*trouble) error) {
	s.troubles = append(s.troubles, &trouble{kind: kind, number: number, mend: mend})
}

func (s *stuck) sweep() error {
	return s.post("ops.bai", "/incidents/sweep", map[string]any{}, nil)
}

func (s *stuck) listed(query url.Values) ([]incident, error) {
	query.Set("limit", "200")
	var page struct{ Items []incident }
	err := s.get("ops.bai", "/incidents?"+query.Encode(), &page)
	return page.Items, err
}

// findIncident reports whether t is on the incident list, and copies its row into t.
func (s *stuck) find(t *trouble) (bool, error) {
	q := url.Values{"kind": {t.kind}}
	if t.number != "" {
		q.Set("case", t.number)
	}
	list, err := s.listed(q)
	if err != nil || len(list) == 0 {
		return false, err
	}
	t.incident = list[0]
	return true, nil
}

func (s *stuck) found() error {
	s.note("检测，直到 %d 件都在清单上（反复重试要满 20 秒才算）", len(s.troubles))
	return s.patiently(90*time.Second, func() (string, error) {
		var missing []string
		for _, t := range s.troubles {
			found, err := s.find(t)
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
func (s *stuck) patiently(limit time.Duration, missing func() (string, error)) error {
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

func (s *stuck) show() {
	for i, t := range s.troubles {
		fmt.Fprintf(s.out, "  %2d. 【%s】%s\n      自 %s%s\n", i+1, t.KindTitle, t.Sentence.Text,
			t.Since.In(calendar.Zone).Format("2006-01-02 15:04"), map[bool]string{true: "", false: "，办件 " + t.number}[t.number == ""])
	}
}

func (s *stuck) refresh(t *trouble) error {
	var page struct{ Incident incident }
	err := s.get("ops.bai", "/incidents/"+t.ID, &page)
	t.incident = page.Incident
	return err
}
