package store_test

import (
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/store/storetest"
)

func testRobots(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	const address, most = "https://robot.example/send?key=ROBOTKEY", 18
	reserve := func(wanted int, at time.Time) (int, time.Duration) {
		t.Helper()
		granted, free, err := b.ReserveRobot(ctx, address, wanted, most, at)
		require.NoError(t, err)
		return granted, free.Sub(storetest.Now)
	}
	granted, free := reserve(10, storetest.Now)
	require.Equal(t, 10, granted)
	require.Zero(t, free, "there are places left")
	granted, free = reserve(10, storetest.Now.Add(30*time.Second))
	require.Equal(t, 8, granted)
	require.Equal(t, time.Minute, free)
	granted, free = reserve(10, storetest.Now.Add(59*time.Second))
	require.Zero(t, granted)
	require.Equal(t, time.Minute, free)
	granted, free = reserve(100, storetest.Now.Add(time.Minute))
	require.Equal(t, 10, granted, "those of the last minute still count")
	require.Equal(t, 90*time.Second, free)

	// Several programs send to one robot at the same time.
	var all atomic.Int64
	storetest.RunConcurrently(t, 6, func(int) error {
		n, _, err := b.ReserveRobot(ctx, "https://other.example", 5, most, storetest.Now)
		all.Add(int64(n))
		return err
	})
	require.EqualValues(t, most, all.Load())

	says := func(want string) {
		t.Helper()
		refusal, err := b.RobotRefusal(ctx, address)
		require.NoError(t, err)
		require.Equal(t, want, refusal)
	}
	says("")
	require.NoError(t, b.NoteRobot(ctx, address, "关键词不符", storetest.Now))
	says("关键词不符")
	reserve(1, storetest.Now.Add(time.Hour))
	says("关键词不符")
	require.NoError(t, b.NoteRobot(ctx, address, "", storetest.Now))
	says("")
	require.NotContains(t, strings.Join(storetest.Dump(t, b, "robots"), "\n"), "robot.example",
		"the address opens the robot")
}
