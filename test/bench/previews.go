package main

import (
	"bytes"
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"maps"
	"strconv"
	"time"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
)

// maxPreview is how many bytes above rest the preview of the largest roll may take.
const maxPreview = 300_000_000

// preview is one measured upload of a roll.
type preview struct {
	roll    string // owners or voters
	rows    int
	format  string // csv or xlsx
	clients int    // who send it at the same time
}

// previews measures the CPU time and the peak memory of gongzhi up while it checks large rolls. Each gets a
// newly started program.
func previews(ctx context.Context, b *bench) error {
	binary, err := b.program(ctx, "gongzhi")
	if err != nil {
		return err
	}

	dir, err := b.folder("previews")
	if err != nil {
		return err
	}
	routes, err := fileRollCases(ctx, binary, dir)
	if err != nil {
		return err
	}

	rolls := []preview{
		{roll: "owners", rows: 200_000, format: "csv", clients: 1},
		{roll: "owners", rows: ballot.DefaultLimits().Rows + 1, format: "csv", clients: 1},
		{roll: "owners", rows: 50_000, format: "xlsx", clients: 2},
		{roll: "voters", rows: 20_000, format: "csv", clients: 1},
	}

	if b.quick {
		rolls = []preview{{"owners", 200, "xlsx", 2}, {"voters", 200, "csv", 1}}
	}

	var rows [][]string
	for _, v := range rolls {
		row, err := b.measurePreview(ctx, binary, dir, routes[v.roll], v)
		if err != nil {
			return fmt.Errorf("%v: %w", v, err)
		}
		rows = append(rows, row)
	}

	return b.table("roll|rows|file|MB|at once|seconds|CPU seconds|at rest MB|above rest MB|target", rows)
}

// Who checks the roll of owners, and who that of voters.
const (
	ownersLogin = "ywh0103.wan"
	votersLogin = "jd02.wei"
)

// rollRoute says who checks a roll, and where.
type rollRoute struct{ login, path string }

// fileRollCases files a vote and an election, and returns their routes by preview.roll. The program makes its own data
// in dir, since a release cannot open that of a later version.
func fileRollCases(ctx context.Context, binary, dir string) (_ map[string]rollRoute, err error) {
	up, _, err := startProgram(ctx, binary, dir)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, up.stop()) }()

	u, err := signIn(ctx, up.base, ownersLogin)
	if err != nil {
		return nil, err
	}
	defer u.close()

	form := sampleform.OwnersVote("外墙改造", "工期 30 日，预算 60 万元，从住宅专项维修资金列支。")
	vote, err := u.fileToday(ctx, consent.Kind, form)
	if err != nil {
		return nil, err
	}
	held, err := fileElectionWithMethod(ctx, up.base)
	if err != nil {
		return nil, err
	}

	return map[string]rollRoute{
		"owners": {ownersLogin, "/polls/" + vote + "/roll/check"},
		"voters": {votersLogin, "/elections/" + held + "/roll/check"},
	}, nil
}

// fileElectionWithMethod files an election in the demo, takes it to where it has a roll of all voters, and
// returns its number.
func fileElectionWithMethod(ctx context.Context, base string) (string, error) {
	u, err := signIn(ctx, base, votersLogin)
	if err != nil {
		return "", err
	}
	defer u.close()

	form := map[string]any{"community": "0201", "term": 7, "day": "2026-11-22", "chooser": election.Representatives}
	number, err := u.fileToday(ctx, election.Kind, form)
	if err != nil {
		return "", err
	}
	if err := u.answer(ctx, number, election.Audit.Name, "", procedure.Publish, "审计没有发现问题。"); err != nil {
		return "", err
	}

	submit := func(login, stage string) error {
		holder, err := signIn(ctx, base, login)
		if err != nil {
			return err
		}
		defer holder.close()
		task, err := holder.task(ctx, number, stage, "")
		if err != nil {
			return err
		}
		return holder.Act(ctx, task, map[string]any{
			"action": procedure.ActAnswer,
			"answer": procedure.Submit,
			"form":   form,
		})
	}

	form["organisers"] = []string{"示例-池选", "示例-苗一", "示例-苗二", "示例-苗三", "示例-苗四"}
	if err := submit("sq0201.xie", election.Committee.Name); err != nil {
		return "", err
	}
	maps.Copy(form, map[string]any{"mode": rules.AllVoters, "chairs": 1, "vices": 1, "members": 3})
	return number, submit("sq0201.chi", election.Method.Name)
}

// measurePreview starts the program, lets it rest, has the roll checked, and returns a row of the report.
func (b *bench) measurePreview(
	ctx context.Context, binary, dir string, route rollRoute, v preview,
) (_ []string, err error) {
	file, err := v.file()
	if err != nil {
		return nil, err
	}

	up, _, err := startProgram(ctx, binary, dir)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, up.stop()) }()

	users, err := signInAll(ctx, up.base, v.clients, route.login)
	if err != nil {
		return nil, err
	}
	defer closeAll(users)

	rest, err := up.rested(ctx, b.rest/2)
	if err != nil {
		return nil, err
	}
	if err := up.resetPeak(); err != nil {
		return nil, err
	}

	began, ticks := time.Now(), up.ticks()
	done := make(chan error)
	for _, u := range users {
		go func() { done <- u.checkRoll(ctx, route.path, file, v) }()
	}

	for range users {
		err = errors.Join(err, <-done)
	}
	took, ticks := time.Since(began), up.ticks()-ticks
	after, readErr := up.memory()
	above := (after.peak - rest.rss) << 20

	return []string{
		v.roll,
		strconv.Itoa(v.rows),
		v.format,
		fmt.Sprintf("%.1f", float64(len(file))/1e6),
		strconv.Itoa(v.clients),
		fmt.Sprintf("%.1f", took.Seconds()),
		fmt.Sprintf("%.2f", float64(ticks)/100),
		strconv.Itoa(rest.rss << 20 / 1e6),
		strconv.Itoa(above / 1e6),
		fmt.Sprintf("≤ %d: %s", maxPreview/int(1e6), verdict(above <= maxPreview)),
	}, errors.Join(err, readErr)
}

// checkRoll has a roll checked, and fails unless all its rows can be used. A roll with too many rows must be refused.
func (u *user) checkRoll(ctx context.Context, path string, file []byte, v preview) error {
	u.HTTP.Timeout = 0 // the server has its own
	var report struct{ Good int }
	err := u.Upload(ctx, path, "名册."+v.format, file, nil, &report)
	if v.rows > ballot.DefaultLimits().Rows {
		if problem, ok := errors.AsType[*apiclient.Problem](err); ok && problem.Code == "roll.too_large" {
			return nil
		}
		return errors.Join(errors.New("the roll was not refused for its rows"), err)
	}

	if err != nil {
		return err
	}
	if report.Good != v.rows {
		return fmt.Errorf("%d of %d rows can be used", report.Good, v.rows)
	}

	return nil
}

// file returns the invented roll. No two of its people have the same name.
func (v preview) file() ([]byte, error) {
	rows := [][]string{{"楼栋", "房号", "业主姓名", "建筑面积"}}
	if v.roll == "voters" {
		rows = [][]string{{"楼栋", "房号", "姓名", "身份证号", "居民小组", "类别"}}
	}

	for i := range v.rows {
		building := strconv.Itoa(1 + i/400)
		name := string([]rune{[]rune("赵钱孙李周吴郑王冯陈")[i%10], '子' + rune(i/10%200), '汀' + rune(i/2000)})
		row := []string{building, strconv.Itoa(101 + i%400/10*100 + i%10), name, strconv.Itoa(60 + i%40)}
		if v.roll == "voters" {
			number := demo.PersonNumber(fmt.Sprintf("%d%02d%02d", 1940+i%60, 1+i/60%12, 1+i/720%28), 1+i%999)
			row = append(row[:3], number, building+"组", electorate.Local.Label())
		}
		rows = append(rows, row)
	}

	if v.format == "xlsx" {
		cells := slicex.Map(rows, func(row []string) []any {
			return slicex.Map(row, func(text string) any { return text })
		})
		return spreadsheet.Workbook("名册", []spreadsheet.Worksheet{{Name: "名册", Heads: cells[0], Rows: cells[1:]}})
	}

	var file bytes.Buffer
	err := csv.NewWriter(&file).WriteAll(rows)
	return file.Bytes(), err
}
