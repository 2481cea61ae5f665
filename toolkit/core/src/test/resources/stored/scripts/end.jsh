// Follows a script RELEASE-MODULE.jsh; in core, records.jsh does this.
end();
