package backupfile

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/platform/durable"
)

// A Schedule names its files by their time, and touches no others.
const (
	namePrefix   = "gongzhi-auto-"
	nameTime     = "20060102-150405"
	uncheckedTag = ".unchecked"
	retryAfter   = time.Hour
)

// Schedule takes one backup a day. Its state is the files in its folder, so a backup that was missed is taken
// at the next start.
type Schedule struct {
	Dir       string
	At        time.Duration // after midnight in calendar.Zone
	Keep      int
	Encrypted bool
	// Since is when the recovery phrase was set. Earlier backups are not opened by it, so a new one is due.
	Since time.Time
	// Lacking returns how many more bytes must be free for a backup.
	Lacking func() int64
	// Take writes a backup and checks it. A file that it leaves with an error is complete, but has failed the check.
	Take func(ctx context.Context, to string) error
	// Damage returns the damage of the attachments that the last good backup has found.
	Damage func(ctx context.Context) ([]Damage, error)

	tried time.Time
}

// Tick takes a backup if one is due, and returns its name, or "" if none was due. After a good backup it deletes all
// but the newest s.Keep and the last one before each damage; after a failed one it deletes only earlier failed ones.
func (s *Schedule) Tick(ctx context.Context, now time.Time) (name string, _ error) {
	if !s.isDue(now) {
		return "", nil
	}

	s.tried = now
	stem, extension := filepath.Join(s.Dir, namePrefix+now.In(calendar.Zone).Format(nameTime)), ".zip"
	if s.Encrypted {
		extension += ".age"
	}

	if err := s.makeRoom(ctx, now); err != nil {
		return "", err
	}

	unchecked := stem + uncheckedTag + extension
	switch err := s.Take(ctx, unchecked); {
	case err != nil && ctx.Err() != nil:
		_ = os.Remove(unchecked) // there may be none
		return "", err
	case err != nil: // the newest is kept: it may be all that there is of today
		return "", errors.Join(err, s.prune(true, 1, now))
	}

	if err := durable.Rename(unchecked, stem+extension); err != nil {
		return "", err
	}
	damage, err := s.Damage(ctx)
	if err != nil {
		return stem + extension, err
	}
	return stem + extension, errors.Join(s.prune(false, s.Keep, now, damage...), s.prune(true, 0, now))
}

// makeRoom deletes as few backups as are needed for a new one to fit: first the unchecked, then the oldest, and never
// the newest good one or the last one before a damage. If that would not be enough it deletes none, and Take refuses.
func (s *Schedule) makeRoom(ctx context.Context, now time.Time) error {
	damage, err := s.Damage(ctx)
	if err != nil {
		return err
	}

	lacking := s.Lacking()
	var surplus []string
	for _, f := range append(s.listBackups(true, now), expendable(s.listBackups(false, now), 1, damage)...) {
		if info, err := os.Stat(f.name); err == nil && lacking > 0 {
			lacking -= info.Size()
			surplus = append(surplus, f.name)
		}
	}
	if lacking > 0 {
		return nil
	}

	for _, name := range surplus {
		if err := os.Remove(name); err != nil {
			return err
		}
	}
	return nil
}

// isDue reports whether there is no good backup since the last planned time, and no attempt at it within retryAfter.
// After a start a backup is also due if one is dated in the future, since that one may be all that the database knows.
func (s *Schedule) isDue(now time.Time) bool {
	year, month, day := now.Add(-s.At).In(calendar.Zone).Date()
	planned := time.Date(year, month, day, 0, 0, 0, 0, calendar.Zone).Add(s.At)
	if s.Since.After(planned) && !s.Since.After(now) {
		planned = s.Since
	}
	if since := now.Sub(s.tried); !s.tried.Before(planned) && since >= 0 && since < retryAfter {
		return false
	}

	good := s.listBackups(false, now)
	if s.tried.IsZero() && slices.ContainsFunc(good, func(f datedFile) bool { return f.at.After(now) }) {
		return true
	}
	return !slices.ContainsFunc(good, func(f datedFile) bool { return !f.at.Before(planned) && !f.at.After(now) })
}

type datedFile struct {
	name string
	at   time.Time
}

// listBackups returns the good backups or, if unchecked is set, those that passed no check, oldest first. One that is
// dated after now was made under a wrong date, and counts as older than all others.
func (s *Schedule) listBackups(unchecked bool, now time.Time) []datedFile {
	var future, past []datedFile
	entries, _ := os.ReadDir(s.Dir) // Take says what is wrong with the folder
	for _, e := range entries {
		stem, isZip := strings.CutSuffix(strings.TrimSuffix(e.Name(), ".age"), ".zip")
		stem, tagged := strings.CutSuffix(stem, uncheckedTag)
		at, err := time.ParseInLocation(namePrefix+nameTime, stem, calendar.Zone)
		if err != nil || !isZip || tagged != unchecked {
			continue
		}

		file := datedFile{filepath.Join(s.Dir, e.Name()), at}
		if at.After(now) {
			future = append(future, file)
		} else {
			past = append(past, file)
		}
	}
	return append(future, past...)
}

// prune deletes the expendable files of s.listBackups(unchecked, now).
func (s *Schedule) prune(unchecked bool, keep int, now time.Time, damage ...Damage) error {
	var errs []error
	for _, f := range expendable(s.listBackups(unchecked, now), keep, damage) {
		errs = append(errs, os.Remove(f.name))
	}
	return errors.Join(errs...)
}

// expendable returns all but the newest keep files and the last one before each damage, which has the intact files.
func expendable(all []datedFile, keep int, damage []Damage) (files []datedFile) {
	for i, f := range all[:max(0, len(all)-keep)] {
		isLastIntact := func(d Damage) bool { return !f.at.After(d.IntactAt) && all[i+1].at.After(d.IntactAt) }
		if !slices.ContainsFunc(damage, isLastIntact) {
			files = append(files, f)
		}
	}
	return files
}
