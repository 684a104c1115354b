package main

import (
	"context"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/jsonlike"
)

const (
	// appointmentsEach is how many appointments are timed at each size.
	appointmentsEach = 5
	// mostWaiting is how many cases wait for the post that is filled.
	mostWaiting = 50
	// mostSweeps is after how many sweeps the filled post is given up.
	mostSweeps = 4
)

// staffing is what changes of staff took.
type staffing struct {
	few, many sample // appointments
	sweeps    int    // until a filled post had its tasks; above mostSweeps if it never had
}

// timeAppointments times appointments in a community, to a post for which no task waits.
func (x *standstill) timeAppointments(ctx context.Context, s *shape, community string) (took sample, _ error) {
	admin, err := signIn(ctx, s.base, "admin.shui")
	if err != nil {
		return nil, err
	}
	defer admin.close()

	appointment := map[string]any{
		"user": "sq0202.zou",
		"unit": community,
		"role": procedure.GridWorker,
		"from": "2026-01-01",
	}

	for range appointmentsEach {
		var post record.Post
		began := time.Now()
		if err := admin.Do(ctx, http.MethodPost, "/posts", appointment, &post); err != nil {
			return nil, err
		}
		took = append(took, time.Since(began))
		if _, err := x.raw.ExecContext(ctx, "DELETE FROM posts WHERE id = "+x.raw.mark+"1", post.ID); err != nil {
			return nil, err
		}
	}

	return took, nil
}

// countWaiting returns how many cases wait for the post that is filled.
func (x *standstill) countWaiting() int { return min(mostWaiting, x.open) }

// fillPost files real cases in a new district without an admission office, and then fills that post in the store, as an
// import from the command line does. It returns the number of sweeps after which the post has all its tasks.
func (x *standstill) fillPost(ctx context.Context, f *starter) (sweeps int, _ error) {
	const district, department, login = "ZZ", "ZZ-B1", "zz.clerk" // its cases are the last by number
	for _, u := range []record.Unit{
		{Code: district, Name: "示例区", Level: procedure.District, District: district, Parent: "YT", Path: "/YT/ZZ/"},
		{
			Code:     department,
			Name:     "示例局",
			Level:    procedure.Department,
			District: district,
			Parent:   district,
			Path:     "/YT/ZZ/ZZ-B1/",
		},
		{
			Code:     "ZZ-BG",
			Name:     "示例准入办",
			Level:    procedure.Department,
			District: district,
			Parent:   district,
			Path:     "/YT/ZZ/ZZ-BG/",
		},
	} {
		if err := x.store.SaveUnit(ctx, u); err != nil {
			return 0, err
		}
	}

	f.area = &area{code: district, actors: map[procedure.Holder]procedure.Actor{}}
	f.area.put(seatOf(department, "示例局", procedure.DepartmentClerk), login, "示例-经办")
	f.area.put(seatOf("ZZ-BG", "示例准入办", procedure.AdmissionOffice), "zz.office", "示例-准入")
	f.n.Store(int64(x.loader.n))

	for range x.countWaiting() {
		if _, err := f.start(ctx, procedure.RealClock(), 0); err != nil {
			return 0, err
		}
	}

	areAllTasks := func(condition string) (bool, error) {
		var n int
		err := x.raw.QueryRowContext(ctx,
			"SELECT count(*) FROM tasks WHERE case_number > 'ZZ' AND open AND "+condition).Scan(&n)
		return n == x.countWaiting(), err
	}

	err := eventually(
		ctx,
		time.Minute,
		func() (bool, error) { return areAllTasks("body LIKE " + jsonlike.TaskUnmanned) },
	)
	if err != nil {
		return 0, err
	}
	if err := f.area.man(ctx, x.store, func(procedure.Holder) bool { return true }); err != nil {
		return 0, err
	}

	for sweeps = 1; sweeps <= mostSweeps; sweeps++ {
		if _, err := x.sweep(ctx); err != nil {
			return 0, err
		}
		done, err := areAllTasks("holder_unit = 'ZZ-BG' AND body NOT LIKE " + jsonlike.TaskUnmanned)
		if done || err != nil {
			return sweeps, err
		}
	}

	return sweeps, nil
}

func (x *standstill) printStaffing(s staffing) error {
	sweeps := strconv.Itoa(s.sweeps)
	if s.sweeps > mostSweeps {
		sweeps = fmt.Sprint("more than ", mostSweeps)
	}
	few := s.few.at(50)
	many := s.many.at(50)
	all := strconv.Itoa(x.open)

	return x.table("changes of staff|open|measured|required", [][]string{
		{"an appointment, p50 s", strconv.Itoa(len(x.real())), secs(few), ""},
		{"an appointment, p50 s", all, secs(many), "at most twice that: " + verdict(many <= 2*few)},
		{
			fmt.Sprintf("sweeps until a filled post has its %d tasks", x.countWaiting()),
			all,
			sweeps,
			"at most 2: " + verdict(s.sweeps <= 2),
		},
	})
}
