package store_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/store/storetest"
)

// robot is a choice whose address and secret open a robot to whoever has them.
func robot() notify.Choice {
	c := notify.DefaultQuietHours()
	c.Channels = []notify.Channel{notify.Webhook}
	c.Form = notify.DingTalk
	c.Quiet = false
	c.URL, c.Secret = "https://robot.example/send?key=ROBOTKEY", "SIGNINGKEY"
	return c
}

// choiceColumn is what a thief of the database reads.
func choiceColumn(t *testing.T, b storetest.Bundle, user string) string {
	t.Helper()
	var body string
	require.NoError(t,
		b.Raw(t).QueryRowContext(t.Context(), "SELECT body FROM notify_choices WHERE user_id = '"+user+"'").Scan(&body))
	return body
}

// tamper writes the column of a choice behind the store's back.
func tamper(t *testing.T, b storetest.Bundle, user, body string) {
	t.Helper()
	storetest.Exec(t, b, "UPDATE notify_choices SET body = '"+body+"' WHERE user_id = '"+user+"'")
}

func testSealed(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	ctx := t.Context()
	require.NoError(t, b.SaveNotifyChoice(ctx, "li", robot()))
	column := choiceColumn(t, b, "li")
	require.Contains(t, column, "dingtalk", "the control: it is the column of the choice")
	for _, secret := range []string{"SIGNINGKEY", "ROBOTKEY", "robot.example"} {
		require.NotContains(t, column, secret)
	}
	require.Equal(t, robot(), choiceOf(t, b, "li"))
	require.NoError(t, b.SaveNotifyChoice(ctx, "li", robot()))
	require.NotEqual(t, column, choiceColumn(t, b, "li"), "sealed anew, nobody can tell that it is the same")

	// Whoever sends gets it back.
	appendOpenCase(t, b, "XW-ZR-2026-001")
	fanOut(t, b, tick())
	claimed, err := b.ClaimDeliveries(ctx, tick(), storetest.Now.Add(1), 10)
	require.NoError(t, err)
	require.Len(t, claimed, 1)
	require.Equal(t, robot(), claimed[0].Choice)

	// With another key it is lost, and is said to be; the rest of the choice stands, and a new one can be made.
	require.NoError(t, b.EncryptWith(ctx, [32]byte{9}))
	kept := choiceOf(t, b, "li")
	require.True(t, kept.Lost)
	require.Empty(t, kept.URL+kept.Secret)
	require.Equal(t, []notify.Channel{notify.Webhook}, kept.Channels)
	require.NoError(t, b.SaveNotifyChoice(ctx, "li", robot()))
	require.Equal(t, robot(), choiceOf(t, b, "li"))
}

// testSealedLater: rows from before there was a key are read, and sealed when the program starts.
func testSealedLater(t *testing.T, b storetest.Bundle) {
	storetest.SaveUsers(t, b, "li", "wang")
	ctx := t.Context()
	require.NoError(t, b.SaveNotifyChoice(ctx, "li", robot()))
	require.NoError(t, b.SaveNotifyChoice(ctx, "wang", mailing()))
	untouched := choiceColumn(t, b, "wang")
	require.NotContains(t, untouched, mailing().Address)

	plain, err := json.Marshal(robot())
	require.NoError(t, err)
	tamper(t, b, "li", string(plain))
	require.Contains(t, choiceColumn(t, b, "li"), "SIGNINGKEY", "the control: the column is what is looked at")
	require.Equal(t, robot(), choiceOf(t, b, "li"), "a row in plain text is read")

	for range 2 {
		require.NoError(t, b.EncryptWith(ctx, storetest.SealKey))
		require.NotContains(t, choiceColumn(t, b, "li"), "SIGNINGKEY")
		require.NotContains(t, choiceColumn(t, b, "li"), "ROBOTKEY")
		require.Equal(t, robot(), choiceOf(t, b, "li"))
	}

	require.Equal(t, untouched, choiceColumn(t, b, "wang"))
}

// testSealedMoved: who writes to the database cannot have somebody else's robot told what is for him.
func testSealedMoved(t *testing.T, b storetest.Bundle) {
	storetest.SaveUsers(t, b, "li", "wang")
	ctx := t.Context()
	for _, user := range []string{"li", "wang"} {
		require.NoError(t, b.SaveNotifyChoice(ctx, user, robot()))
	}
	tamper(t, b, "wang", choiceColumn(t, b, "li"))
	require.True(t, choiceOf(t, b, "wang").Lost)
	require.False(t, choiceOf(t, b, "li").Lost, "the control: where it was, it opens")
}
