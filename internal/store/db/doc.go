// Package db opens SQLite or PostgreSQL, and hides the differences between them. It knows no table but goose's table of
// migrations. Only store packages use it.
package db
