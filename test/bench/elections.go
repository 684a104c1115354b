package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
	"gongzhi/rules"
)

// maxElections is what the board of elections may take with as many communities as a district has.
const (
	maxElections = 200 * time.Millisecond
	communities  = 300
)

// maxVoters is the largest voters' roll that is measured, and maxCheck what its check may take.
const (
	maxVoters = 20_000
	maxCheck  = 10 * time.Second
)

// elections measures the board on which a district follows the elections of its communities, and the check of a
// large voters' roll.
func elections(ctx context.Context, b *bench) error {
	n := communities
	repeat := 200
	voters := maxVoters
	if b.quick {
		n = 20
		repeat = 5
		voters = 200
	}
	fmt.Fprintf(b.out,
		"GET /elections over %d communities that elect at the same time, for an office that sees all of them. The first request after a\nstart reckons every day; later ones reckon what has changed.\nThen a voters' roll of %d people is checked, and stored.\n",
		n, voters)

	return b.onEach(ctx, "elections", func(ctx context.Context, p *place) error {
		if err := p.stored(ctx, func(s *stores.Store) error { return loadElections(ctx, s, n) }); err != nil {
			return err
		}
		if err := analyse(ctx, p.address); err != nil {
			return err
		}

		var all sample
		var checked, stored time.Duration
		err := p.running(ctx, func(s *shape) error {
			u, err := signIn(ctx, s.base, "jd01.jin")
			if err != nil {
				return err
			}
			defer u.close()

			var number string
			for range repeat {
				var page record.Page[struct {
					Case  record.Case       `json:"case"`
					Parts []json.RawMessage `json:"parts"`
				}]
				began := time.Now()
				if err := u.Get(ctx, "/elections", &page); err != nil {
					return err
				}
				all = append(all, time.Since(began))
				if len(page.Items) != min(n, 50) || len(page.Items[0].Parts) == 0 {
					return fmt.Errorf("the board shows %d elections", len(page.Items))
				}
				number = page.Items[0].Case.Number
			}

			checked, stored, err = bringRoll(ctx, s.base, number, voters)
			return err
		})
		if err != nil {
			return err
		}

		return p.table(
			fmt.Sprintf("first ms|p50 ms|p95 ms|p95 < %s|roll checked ms|stored ms|checked < %s",
				maxElections, maxCheck),
			[][]string{{
				ms(all[0]),
				ms(all.at(50)),
				ms(all.at(95)),
				verdict(all.at(95) < maxElections),
				ms(checked),
				ms(stored),
				verdict(checked < maxCheck),
			}},
		)
	})
}

// bringRoll has a voters' roll checked, and then stored.
func bringRoll(ctx context.Context, base, number string, n int) (checked, stored time.Duration, err error) {
	file := []byte("姓名,身份证号,居民小组,楼栋,单元,房号,类别,是否登记,被剥夺政治权利\n")
	for i := range n {
		id := demo.PersonNumber(fmt.Sprintf("%d%02d%02d", 1940+i%60, 1+i/60%12, 1+i/720%28), 1+i%999)
		// figures would be no name
		name := strings.Map(func(r rune) rune { return []rune("甲乙丙丁戊己庚辛壬癸")[r-'0'] }, strconv.Itoa(i))
		file = fmt.Appendf(file, "示例-%s,%s,%d组,%d,%d,%d,本地户籍,是,否\n",
			name, id, 1+i/60, 1+i/60, 1+i/30%2, 101+i%30/5*100+i%5)
	}

	c, err := signIn(ctx, base, "jd01.jin")
	if err != nil {
		return 0, 0, err
	}
	defer c.close()

	path := "/elections/" + number + "/roll"
	var report struct{ Good int }
	began := time.Now()
	if err = c.Upload(ctx, path+"/check", "选民名单.csv", file, nil, &report); err != nil || report.Good != n {
		return 0, 0, errors.Join(err, fmt.Errorf("%d of %d voters can be used", report.Good, n))
	}

	checked = time.Since(began)
	began = time.Now()
	err = c.Upload(ctx, path, "选民名单.csv", file, map[string]string{"accept": "true"}, nil)
	return checked, time.Since(began), err
}

// loadElections puts elections into 梧桐里街道 whose committees have been chosen.
func loadElections(ctx context.Context, store *stores.Store, n int) error {
	pack, err := rules.Load(election.PackID)
	if err != nil {
		return err
	}

	now := time.Now()
	by := procedure.Actor{User: "jd01.jin", Name: "示例-金街", Unit: "XW-01", Role: procedure.StreetOffice}
	for i := range n {
		unit := record.Unit{
			Code:     fmt.Sprintf("E%03d", i),
			Name:     fmt.Sprintf("第%d社区", i),
			Level:    procedure.Community,
			Parent:   "XW-01",
			District: "XW",
		}

		unit.Path = "/YT/XW/XW-01/" + unit.Code + "/"
		if err := store.SaveUnit(ctx, unit); err != nil {
			return err
		}
		form := newElectionForm(unit.Code, calendar.DateOf(now).AddDays(30+i%20))
		facts, err := form.Facts(rules.District{}, calendar.Official(), unit.Name, "梧桐里街道")
		if err != nil {
			return err
		}

		c := record.Command{Request: "bench"}
		c.ID = "election-" + unit.Code
		c.Action = procedure.ActStart
		c.Actor = by
		c.At = now
		c.Filing = &procedure.Filing{
			Kind:      election.Kind,
			Version:   1,
			District:  "XW",
			Initiator: by,
			Pack:      pack.ID,
			Clock:     procedure.RealClock(),
			Figures:   pack.Values(),
		}
		if c.Filing.Facts, err = json.Marshal(facts); err != nil {
			return err
		}

		raw, err := json.Marshal(form)
		if err != nil {
			return err
		}

		stored, _, err := store.StartCase(ctx, record.StartCase{
			Command: c,
			Prefix:  "XJ",
			Title:   facts.Title,
			Form:    raw,
		})
		if err != nil {
			return err
		}

		events := []procedure.Event{
			procedure.NewEvent(procedure.CaseStarted, now, by, "", procedure.Started{
				Filing: *stored.Filing,
				Title:  facts.Title,
			}),
		}

		for _, stage := range []procedure.Stage{election.Audit, election.Committee, election.Method} {
			events = append(
				events,
				procedure.NewEvent(procedure.StageEntered, now, procedure.SystemEngine, "", procedure.Entered{
					Stage:   stage.Name,
					Title:   stage.Title,
					Segment: stage.Segment,
					Round:   1,
				}),
				procedure.NewEvent(procedure.StageLeft, now, procedure.SystemEngine, "", procedure.Left{
					Stage: stage.Name,
					Title: stage.Title,
					Round: 1,
				}),
			)
		}

		for i := range events {
			events[i].Case, events[i].Seq = stored.Case, int64(i+1)
		}
		if _, err := store.Append(ctx, stored.Case, events); err != nil {
			return err
		}
	}

	return nil
}
